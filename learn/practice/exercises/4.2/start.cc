void KvStore::mark_used(Session& session, const std::string& client_id) {
  const bool is_new = session.use == Session().use;  // It has no place yet.
  if (is_new) session.use = lru_.insert(lru_.end(), client_id);
}

void KvStore::evict_sessions() {}
