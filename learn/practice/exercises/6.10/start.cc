std::optional<Write> RaftNode::take_write() {
  if (is_writing_) return std::nullopt;
  if (durable_index_ == log_.last_index()) {  // Nothing to write.
    for (Envelope& one : outbox_) outbox_at_once_.push_back(std::move(one));
    outbox_.clear();
    return std::nullopt;
  }
  Write write{.entries = log_.from(durable_index_ + 1, SIZE_MAX),
              .messages = std::exchange(outbox_, {})};
  taken_hard_state_ = hard_state_;
  taken_index_ = log_.last_index();
  is_writing_ = true;
  return write;
}
