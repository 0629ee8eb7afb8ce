void KvStore::mark_used(Session& session, const std::string& client_id) {
  if (session.serial == 0) session.use = lru_.insert(lru_.end(), client_id);
}

void KvStore::evict_sessions() {}
