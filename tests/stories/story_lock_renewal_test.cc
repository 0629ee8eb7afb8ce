// The holder of a lock waits for a slow cluster, but soon learns that the lock
// is gone. A scripted node decides which of its requests fail.
#include <chrono>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <thread>
#include <utility>

#include "common/json.h"
#include "tests/support/client_program.h"
#include "tests/support/http_script.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"

namespace raft::story_lock_renewal_test {

constexpr int kLockIsLost = 4;  // the client's exit status

HttpResponse with_value(const std::string& value) {
  return {.body = JsonWriter().add("ok", true).add("value", value).text()};
}

HttpResponse conflict() {
  return {.status = 409, .body = R"({"ok":false,"error":"conflict"})"};
}

// A response to the holder's first read, after which it must renew at once.
HttpResponse confirm_and_close(const std::string& owner) {
  HttpResponse response = with_value(owner);
  response.headers = {{"Connection", "close"}};
  return response;
}

ClientProgram start_holder_at(const std::string& addresses,
                              const std::string& ttl_s,
                              const std::string& sleep_s = "3600") {
  return {RAFT_STAGE,
          addresses,
          {"lock", "--ttl-s", ttl_s, "l", "--", "sleep", sleep_s}};
}

// A node that gives the lock, and takes it back. In between, the holder reads
// the lock once, and then renews it. Its renewals count from 1.
class LockingNode {
 public:
  using OnRead = std::function<HttpResponse(const std::string& owner)>;
  using OnRenewal = std::function<HttpResponse(int serial)>;

  LockingNode(OnRead on_read, OnRenewal on_renewal)
      : on_read_(std::move(on_read)), on_renewal_(std::move(on_renewal)) {}

  ClientProgram start_holder(const std::string& ttl_s,
                             const std::string& sleep_s = "3600") const {
    return start_holder_at(address(), ttl_s, sleep_s);
  }

  std::string address() const { return node_.address(); }

 private:
  HttpResponse respond_to(const HttpRequest& request) {
    const std::lock_guard lock(mutex_);
    if (request.method == "GET") return on_read_(owner_);
    if (request.method == "DELETE") return with_value("");
    const auto body = JsonObject::parse(request.body);
    if (body->string("expected")) {
      const auto serial = header_in(request.headers, "Raft-Serial");
      return on_renewal_(std::stoi(serial.value_or("0")));
    }
    owner_ = body->string("value").value_or("");
    return with_value(owner_);
  }

  const OnRead on_read_;
  const OnRenewal on_renewal_;
  std::mutex mutex_;  // guards owner_
  std::string owner_;
  const ScriptedNode node_{{[this](ScriptedServer::Connection& connection) {
    while (const auto request = receive_request(connection)) {
      connection.send(bytes_of(respond_to(*request)));
    }
  }}};
};

// Nodes that all respond alike.
struct LockingNodes {
  LockingNodes(int count, const LockingNode::OnRenewal& on_renewal) {
    for (int i = 0; i < count; ++i) {
      if (i > 0) addresses += ",";
      addresses += nodes.emplace_back(confirm_and_close, on_renewal).address();
    }
  }

  std::deque<LockingNode> nodes;
  std::string addresses;  // as --server takes them
};

// So it is with a restored cluster that has no leader yet.
TEST(a_new_connection_counts_only_when_a_renewal_has_succeeded) {
  LockingNode node(confirm_and_close, [](int serial) {
    return serial == 1 ? unavailable_response() : conflict();
  });

  CPPUNIT_ASSERT_EQUAL(kLockIsLost, node.start_holder("3600").wait().status);
}

TEST(the_cluster_may_fail_as_soon_as_it_has_given_the_lock) {
  LockingNode node([](const std::string&) { return unavailable_response(); },
                   [](int) { return conflict(); });

  CPPUNIT_ASSERT_EQUAL(kLockIsLost, node.start_holder("3600").wait().status);
}

TEST(the_cluster_may_be_replaced_as_soon_as_it_has_given_the_lock) {
  LockingNode node([](const std::string&) { return other_cluster_response(); },
                   [](int) { return other_cluster_response(); });

  CPPUNIT_ASSERT_EQUAL(kLockIsLost, node.start_holder("3600").wait().status);
}

TEST(the_cluster_may_be_restored_as_soon_as_it_has_given_the_lock) {
  LockingNode node([](const std::string&) { return with_value("another"); },
                   [](int) { return conflict(); });

  CPPUNIT_ASSERT_EQUAL(kLockIsLost, node.start_holder("3600").wait().status);
}

// The client asks a dead address last, but needs it for its verdict.
TEST(a_replacement_is_noticed_among_many_nodes_of_which_one_is_dead) {
  const LockingNodes cluster(8, [](int) { return other_cluster_response(); });
  const ReservedPort dead;

  ClientProgram holder =
      start_holder_at(cluster.addresses + "," + dead.address(), "3600");

  CPPUNIT_ASSERT_EQUAL(kLockIsLost, holder.wait().status);
}

TEST(a_restore_is_noticed_among_distant_nodes) {
  const LockingNodes cluster(5, [](int) {
    std::this_thread::sleep_for(std::chrono::milliseconds(200));  // the line
    return conflict();
  });

  ClientProgram holder = start_holder_at(cluster.addresses, "3600");

  CPPUNIT_ASSERT_EQUAL(kLockIsLost, holder.wait().status);
}

// The first renewal is due after 6 s. Without it, the command would get SIGTERM
// after 18 s.
TEST(a_renewal_may_take_many_seconds) {
  LockingNode node(with_value, [](int) {
    std::this_thread::sleep_for(std::chrono::seconds(6));  // a slow disk
    return with_value("");
  });

  CPPUNIT_ASSERT_EQUAL(0, node.start_holder("24", "19").wait().status);
}

}  // namespace raft::story_lock_renewal_test
