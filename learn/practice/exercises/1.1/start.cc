Reply Client::call(const JsonWriter& request, Kind kind) {
  const Deadline deadline = deadline_in_ms(timeout_ms_);
  Backoff backoff(kFirstPauseMs, kLongestPauseMs);
  while (true) {
    Reply reply = attempt(request, deadline);  // sends the request once
    const bool is_lost = reply.outcome == Outcome::kUnknown;
    if (!is_lost && !is_worth_another_try(reply)) return reply;
    // wait(t) pauses and returns true. If the pause would end after the time t,
    // it returns false at once.
    if (!backoff.wait(deadline)) {
      reply.message +=
          "; gave up, the limit is " + std::to_string(timeout_ms_) + " ms";
      return reply;
    }
  }
}
