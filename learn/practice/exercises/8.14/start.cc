void Extras::count_seconds() {
  if (node_.role() != Role::kLeader || store_.keys_with_ttl() == 0) {
    next_second_ = now_ + kSecond;
  }
  if (now_ < next_second_) return;
  const bool is_in_log =
      !pending_writes_.is_full() &&
      node_.propose(encode({.operation = Operation::kSecond}));
  next_second_ = is_in_log ? now_ + kSecond : now_ + kTick;
}
