void RaftNode::receive(const Envelope& envelope) {
  if (envelope.to != options_.id) return;
  std::visit(
      [&](const auto& message) {
        const Term term = hard_state_.current_term;
        const bool is_damaged =
            !is_from(envelope.from, message) ||
            (message.term > term && message.term - term > kTermStepMax);
        if (is_damaged) return reject(envelope.from, message);
        handle(envelope.from, message);
      },
      envelope.message);
}
