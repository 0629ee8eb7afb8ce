// Measures one request of a client, for /metrics.
#pragma once

#include <chrono>
#include <string>

#include "common/deadline.h"
#include "common/net/http/http.h"

namespace raft {

class RequestMeter {
 public:
  explicit RequestMeter(const HttpRequest& request)
      : label_(label_of(request)) {}

  // The request's method, or "watch", or "other".
  const std::string& label() const { return label_; }

  // The time since the request began.
  double seconds() const {
    return std::chrono::duration<double>(Clock::now() - start_).count();
  }

 private:
  // A client may send any method, but must not make up new labels.
  static std::string label_of(const HttpRequest& request) {
    // Watches get their own label, because they are slow by design: they wait.
    const bool is_watch = request.query().contains("changed_after=");
    if (is_watch) return "watch";
    const std::string& method = request.method;
    const bool is_known = method == "GET" || method == "HEAD" ||
                          method == "PUT" || method == "DELETE" ||
                          method == "POST";
    return is_known ? method : "other";
  }

  TimePoint start_ = Clock::now();
  std::string label_;
};

}  // namespace raft
