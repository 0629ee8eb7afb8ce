void KvStore::mark_used(Session& session, const std::string& client_id) {
  // A second call for a new session must not add it twice.
  if (!lru_.empty() && lru_.back() == client_id) return;
  // A new session may have its first serial already, but the list lacks it.
  const bool is_new = session.serial == 0 || lru_.size() < sessions_.size();
  if (is_new) session.use = lru_.insert(lru_.end(), client_id);
}

void KvStore::evict_sessions() {}
