// Tests where a node listens, also on a machine whose own name resolves to a
// loopback address.
#include "common/server/listening.h"

#include <cstdio>
#include <dlfcn.h>
#include <netdb.h>
#include <sched.h>

#include "common/net/socket/socket.h"
#include "tests/support/death.h"
#include "tests/support/expect_part.h"
#include "tests/support/reserved_port.h"
#include "tests/support/test.h"

static const char* changing_host = nullptr;

// Replaces the C library's getaddrinfo(). "debian" resolves to 127.0.1.1, as in
// the /etc/hosts of Debian's installer. "debian12" also has a real address, and
// "debian6" resolves to the loopback address of IPv6. "changing" resolves to
// `changing_host`, or fails while that is null.
extern "C" int getaddrinfo(const char* node,
                           const char* service,
                           const addrinfo* hints,
                           addrinfo** result) {
  using Function = decltype(&getaddrinfo);
  const auto real = reinterpret_cast<Function>(dlsym(RTLD_NEXT, "getaddrinfo"));
  const std::string name = node == nullptr ? "" : node;
  if (name == "changing") {
    if (changing_host == nullptr) return EAI_NONAME;
    return real(changing_host, service, hints, result);
  }
  if (!name.starts_with("debian")) return real(node, service, hints, result);
  const char* const loopback = name == "debian6" ? "::1" : "127.0.1.1";
  const int status = real(loopback, service, hints, result);
  if (status != 0 || name != "debian12") return status;
  addrinfo* last = *result;
  while (last->ai_next != nullptr) last = last->ai_next;
  return real("192.168.0.1", service, hints, &last->ai_next);
}

namespace raft::listening_test {

using namespace std::string_literals;

// Ports of node 1, which is on this machine.
struct Ports {
  const ReservedPort client = {};
  const ReservedPort peer = {};

  NodeAddress at(const std::string& host) const {
    return {.id = 1,
            .client = host + ":" + std::to_string(client.number()),
            .peer = host + ":" + std::to_string(peer.number())};
  }
};

// Opens the client and peer ports of the node at `address`, and returns the two
// hosts to which they are really bound.
std::string hosts_of(const NodeAddress& address) {
  const auto client = listen_on(address.client);
  const auto peer = listen_on(address.peer);
  CPPUNIT_ASSERT_MESSAGE(client ? "" : client.error().message, client);
  CPPUNIT_ASSERT_MESSAGE(peer ? "" : peer.error().message, peer);
  return client->address().host().toString() + " " +
         peer->address().host().toString();
}

struct Fixture : Test {
  const NodeAddress kOther{
      .id = 2, .client = "10.0.0.2:1", .peer = "10.0.0.2:2"};
};

// Without --listen, a node binds to its addresses in the cluster file.
TEST(a_node_listens_at_its_addresses) {
  const Ports ports;
  const NodeAddress self = ports.at("127.0.0.1");

  CPPUNIT_ASSERT(choose_listening({}, {.nodes = {self, kOther}}, 1));

  CPPUNIT_ASSERT_EQUAL("127.0.0.1 127.0.0.1"s, hosts_of(self));
}

// --listen names only a host, so the ports stay those of the cluster file.
TEST(a_single_listen_host_applies_to_clients_and_nodes) {
  const Ports ports;
  const NodeAddress self = ports.at("elsewhere.test");

  CPPUNIT_ASSERT(choose_listening("127.0.0.2", {.nodes = {self}}, 1));

  CPPUNIT_ASSERT_EQUAL("127.0.0.2 127.0.0.2"s, hosts_of(self));
}

// --listen has two addresses: the first is for clients, and the second for
// nodes.
TEST(clients_and_nodes_can_each_have_a_listen_port) {
  const Ports inside;
  const NodeAddress own = inside.at("127.0.0.1");
  const NodeAddress self{.id = 1, .client = "nat.test:1", .peer = "nat.test:2"};

  CPPUNIT_ASSERT(choose_listening(
      own.client + "," + own.peer, {.nodes = {self, kOther}}, 1));

  const auto client = listen_on(self.client);
  const auto peer = listen_on(self.peer);
  CPPUNIT_ASSERT_EQUAL(own.client, client->address().toString());
  CPPUNIT_ASSERT_EQUAL(own.peer, peer->address().toString());
}

// The node listens on all addresses, so other machines reach it at the address
// that they know for it.
TEST(a_machine_whose_name_is_a_loopback_address_is_reached) {
  for (const std::string name : {"debian", "debian12", "debian6"}) {
    const Ports ports;
    const NodeAddress self = ports.at(name);

    CPPUNIT_ASSERT(choose_listening({}, {.nodes = {self, kOther}}, 1));

    CPPUNIT_ASSERT_EQUAL(name == "debian6" ? ":: ::"s : "0.0.0.0 0.0.0.0"s,
                         hosts_of(self));
  }
}

// A cluster on one machine need not be open to the network.
TEST(a_cluster_on_one_machine_listens_only_on_loopback) {
  const Ports ports;
  const NodeAddress self = ports.at("debian");
  const NodeAddress second{
      .id = 2, .client = "debian:1", .peer = "localhost:2"};

  CPPUNIT_ASSERT(choose_listening({}, {.nodes = {self, second}}, 1));

  CPPUNIT_ASSERT_EQUAL("127.0.1.1 127.0.1.1"s, hosts_of(self));
}

// While a machine boots, DNS may begin to work between the server's check of
// its options and its first socket.
TEST(a_name_that_resolves_late_opens_no_port) {
  if (::unshare(CLONE_NEWNET) != 0 &&
      ::unshare(CLONE_NEWUSER | CLONE_NEWNET) != 0) {
    std::puts("SKIPPED: this needs a network namespace");
    return;
  }
  const NodeAddress self{.id = 1, .client = "changing:1", .peer = "changing:2"};
  set_up_listening(
      {.stage = "stage8_membership", .id = 1, .cluster = {.nodes = {self}}});
  changing_host = "192.0.2.1";

  const std::string said = death_message([&] { listen_or_die(self.client); });

  expect_part("will not listen on 192.0.2.1:", said);
}

}  // namespace raft::listening_test
