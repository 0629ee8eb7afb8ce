std::optional<PendingWrite> PendingWrites::take(Index index) {
  practice::not_written_yet();
}
