Quorum Configuration::quorum() const {
  return Quorum(ids_of(all()));
}
