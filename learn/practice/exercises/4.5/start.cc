Reply Client::call(const HttpRequest& request, Kind kind, Deadline deadline) {
  Backoff backoff(kFirstPauseMs, kLongestPauseMs);
  next_ = random_() % servers_.size();
  std::string server = next_server();
  std::size_t tries = 0;
  while (true) {
    Reply reply = attempt(server, request, deadline);
    if (is_final(reply)) return reply;
    if (kind == Kind::kRead) reply.outcome = Outcome::kNotExecuted;
    const bool may_be_executed = reply.outcome == Outcome::kUnknown;
    if (is_session_over(reply)) return as_unknown(reply, may_be_executed);

    server = next_server();
    // Pause after an error, and after a whole round of dead servers.
    const bool must_pause =
        !reply.error.empty() || ++tries % servers_.size() == 0;
    const Deadline last_start = deadline - kMinAttemptTime;
    if (Clock::now() >= last_start ||
        (must_pause && !backoff.wait(last_start))) {
      reply.message +=
          "; gave up, the limit is " + std::to_string(timeout_ms_) + " ms";
      return as_unknown(reply, may_be_executed);
    }
  }
}
