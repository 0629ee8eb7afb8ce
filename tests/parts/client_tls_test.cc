// The client library against a server with TLS that the test plays.
#include <future>
#include <string>
#include <string_view>

#include <Poco/Net/SocketAddress.h>

#include "client/client.h"
#include "common/net/socket/socket.h"
#include "common/net/tls/tls.h"
#include "common/net/tls/tls_session.h"
#include "tests/support/equal.h"
#include "tests/support/http_test_server.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_authority.h"

namespace raft::client_tls_test {

// Plays the server's part of the handshake, but never says whether it accepts
// the client's certificate. Returns early if the client hangs up.
void shake_hands_without_verdict(Poco::Net::StreamSocket& socket) {
  const auto session = TlsSession::to_client(/*only_nodes=*/false);
  char bytes[4096];
  while (const int size = socket.receiveBytes(bytes, sizeof bytes)) {
    const std::string_view received(bytes, static_cast<std::size_t>(size));
    std::string data;
    std::string output;
    CPPUNIT_ASSERT(session->receive(received, data, output));
    if (session->is_open()) return;  // The verdict is in `output`.
    socket.sendBytes(output.data(), static_cast<int>(output.size()));
  }
}

// The server never says whether it accepts the client's certificate. So the
// client times out before it sends the write, and knows that it was not
// executed.
TEST(a_write_is_not_executed_if_the_handshake_uses_up_the_time) {
  const TemporaryDirectory directory;
  const TestAuthority authority;
  CPPUNIT_ASSERT(
      init_tls({.certificate_file =
                    directory.write("node", authority.certify("IP:127.0.0.1")),
                .authority_file = directory.write("ca", authority.pem()),
                .needs_client_certificates = true}));
  Poco::Net::ServerSocket listening = *listen_on("127.0.0.1:0");
  const std::string address = listening.address().toString();

  auto reply = std::async(std::launch::async, [&] {
    return Client({address}, /*timeout_ms=*/400).put("k", "v");
  });
  Poco::Net::StreamSocket socket = listening.acceptConnection();
  shake_hands_without_verdict(socket);

  ASSERT_EQUAL(Outcome::kNotExecuted, reply.get().outcome);
}

TEST(a_certificate_for_another_host_is_the_cause_of_the_failure) {
  const TemporaryDirectory directory;
  const TestAuthority authority;
  CPPUNIT_ASSERT(
      init_tls({.certificate_file =
                    directory.write("node", authority.certify("DNS:db.test")),
                .authority_file = directory.write("ca", authority.pem())}));
  const HttpServer server(http_on_any_port());
  const std::string address = "127.0.0.1:" + std::to_string(server.port());

  const Reply reply = Client({address}, /*timeout_ms=*/1000).get("k");

  CPPUNIT_ASSERT(reply.cause == ErrorCause::kCertificate);
}

}  // namespace raft::client_tls_test
