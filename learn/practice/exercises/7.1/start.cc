KvSnapshot KvStore::snapshot() {
  const std::lock_guard lock(mutex_);
  KvSnapshot snapshot{.last_applied = last_applied_,
                      .values = values_.freeze(),
                      .stamps = stamps_,
                      .former_clusters = former_clusters_};
  for (const auto& [client_id, session] : sessions_) {
    snapshot.sessions.push_back(
        {.client_id = client_id, .serial = session.serial});
  }
  return snapshot;
}
