#include "common/net/socket/resolve.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <unistd.h>

#include <Poco/Exception.h>
#include <Poco/Net/DNS.h>
#include <Poco/Net/HostEntry.h>

#include "common/address.h"
#include "common/net/socket/socket.h"
#include "common/threads/helper_thread.h"

namespace raft {
namespace {

using Addresses = std::vector<Poco::Net::SocketAddress>;
using Lookup = std::shared_future<Result<Addresses>>;

Result<Addresses> look_up(const std::string& address) {
  try {
    const std::size_t colon = address.rfind(':');
    if (colon == std::string::npos || is_numeric(address)) {
      return Addresses{Poco::Net::SocketAddress(address)};
    }
    const Poco::Net::SocketAddress port("0.0.0.0" + address.substr(colon));
    const auto entry = Poco::Net::DNS::hostByName(address.substr(0, colon));
    Addresses addresses;
    for (const Poco::Net::IPAddress& host : entry.addresses()) {
      addresses.emplace_back(host, port.port());
    }
    if (addresses.empty()) return failure("its name has no address");
    std::ranges::stable_partition(addresses, [](const auto& one) {
      return one.family() == Poco::Net::SocketAddress::IPv4;
    });
    return addresses;
  } catch (const Poco::Exception& exception) {
    return failure(why_of(exception));
  }
}

// Look-ups whose result no caller has got yet, by address. A name that is tried
// again and again has one thread, not one for each attempt.
class Lookups {
 public:
  Lookup find_or_start(const std::string& address) {
    const std::lock_guard lock(mutex_);
    // The child of a fork() inherits the look-ups, but not their threads.
    if (process_ != ::getpid()) {
      process_ = ::getpid();
      by_address_.clear();
    }
    const auto found = by_address_.find(address);
    if (found != by_address_.end()) return found->second;
    const auto result = std::make_shared<std::promise<Result<Addresses>>>();
    const Lookup lookup = result->get_future().share();
    // The system's look-up can't be interrupted, so no caller waits for
    // the thread.
    const bool has_started = start_detached_helper(
        [address, result] { result->set_value(look_up(address)); });
    // Then the caller must wait, unless an earlier answer can serve.
    if (!has_started) {
      result->set_value(last_.contains(address) ? last_.at(address)
                                                : look_up(address));
    }
    return by_address_.emplace(address, lookup).first->second;
  }

  // The next attempt asks anew, for a name can move.
  void forget(const std::string& address) {
    const std::lock_guard lock(mutex_);
    by_address_.erase(address);
  }

  // Without an answer, the last one is probably still right: the network may be
  // back before DNS is.
  std::optional<Addresses> last(const std::string& address) {
    const std::lock_guard lock(mutex_);
    const auto found = last_.find(address);
    return found == last_.end() ? std::nullopt : std::optional(found->second);
  }
  void set_last(const std::string& address, const Addresses& addresses) {
    const std::lock_guard lock(mutex_);
    last_[address] = addresses;
  }

 private:
  std::mutex mutex_;
  pid_t process_ = ::getpid();  // that has started the look-ups
  std::map<std::string, Lookup> by_address_;
  std::map<std::string, Addresses> last_;
};

Lookups& lookups() {
  static Lookups all;
  return all;
}

// REQUIRES: `lookup` has ended.
Result<Addresses> take_result(const std::string& address,
                              const Lookup& lookup) {
  lookups().forget(address);
  const Result<Addresses>& found = lookup.get();
  if (found) lookups().set_last(address, *found);
  const std::optional<Addresses> last = lookups().last(address);
  return last ? *last : found;
}

}  // namespace

Result<Addresses> resolve(const std::string& address, Deadline deadline) {
  if (is_numeric(address)) return look_up(address);
  const Lookup lookup = lookups().find_or_start(address);
  // Not wait_until(), which overflows for a deadline that never comes.
  const std::chrono::microseconds left(
      std::min<std::int64_t>(microseconds_until(deadline), 86'400'000'000));
  const std::optional<Addresses> last = lookups().last(address);
  // A connection to the last one needs time, too.
  if (lookup.wait_for(last ? left / 2 : left) != std::future_status::ready) {
    if (last) return *last;
    return failure("the look-up of its name timed out");
  }
  return take_result(address, lookup);
}

std::optional<Result<Addresses>> resolve_now(const std::string& address) {
  if (is_numeric(address)) return look_up(address);
  const Lookup lookup = lookups().find_or_start(address);
  if (lookup.wait_for(std::chrono::seconds(0)) != std::future_status::ready) {
    return std::nullopt;
  }
  return take_result(address, lookup);
}

}  // namespace raft
