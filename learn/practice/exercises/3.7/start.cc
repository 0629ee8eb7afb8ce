std::optional<Write> RaftNode::take_write() {
  // Another node is waiting for each message, so messages go first.
  if (!outbox_.empty()) return Write{.messages = std::exchange(outbox_, {})};

  if (taken_index_ == log_.last_index()) return std::nullopt;
  // from() returns as many entries as fit into so many bytes.
  Write write{.entries =
                  log_.from(taken_index_ + 1, options_.message_bytes_max)};
  taken_index_ = write.entries.back().index;
  return write;
}
