// Makes an index beyond a vector's end, or the value of an empty optional, end
// a learner's test, as in ./practice. The learner's tests are compiled without
// the standard library's assertions. This file instantiates the same templates
// with them, and the linker prefers these instances, because they come first.
// Both have the same names only with _LIBCPP_NO_ABI_TAG.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/raft_message.h"

namespace raft::hunt {

// Never called. It only instantiates the accessors, so only the parameters'
// types matter. optnone keeps the accessors from being inlined and discarded.
[[clang::optnone]] void instantiate_checked(
    std::vector<Term> log,
    std::optional<std::vector<Term>> answer,
    std::optional<std::string> value) {
  const auto use = [](auto& terms, auto& maybe) __attribute__((optnone)) {
    return terms[0] + terms.front() + terms.back() + maybe->size() +
           (*maybe).size() + (*std::move(maybe)).size();
  };
  use(log, answer);
  use(std::as_const(log), std::as_const(answer));
  use(log, value);
  use(log, std::as_const(value));
}

}  // namespace raft::hunt
