// The errors of the console's HTTP API. The page shows them to the learner.
#pragma once

#include <expected>
#include <string>
#include <utility>

namespace raft {

struct ApiError {
  int status = 400;  // of the HTTP response
  std::string message = {};  // part of a sentence: no capital, no full stop
};

// A value, or the reason why there is none.
template <typename T>
using ApiResult = std::expected<T, ApiError>;

// Returns a failed ApiResult.
inline std::unexpected<ApiError> refusal(int status, std::string message) {
  return std::unexpected(ApiError{status, std::move(message)});
}

}  // namespace raft
