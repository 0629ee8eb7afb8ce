// A client's TLS on a real socket, against a server that the test plays.
#include "common/net/tls/tls_stream.h"

#include <future>
#include <string>

#include <Poco/Net/SocketAddress.h>

#include "common/net/socket/socket.h"
#include "common/net/tls/tls.h"
#include "common/net/tls/tls_session.h"
#include "tests/support/expect_part.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_authority.h"
#include "tests/support/wait_until.h"

namespace raft::tls_stream_test {

using namespace std::string_literals;

struct Fixture : Test {
  // The client connects in another thread, and the server has its first bytes.
  void start(const TlsHandshake& handshake = {}) {
    const TestAuthority authority;
    CPPUNIT_ASSERT(
        init_tls({.certificate_file = directory_.write(
                      "node", authority.certify("IP:127.0.0.1")),
                  .authority_file = directory_.write("ca", authority.pem()),
                  .needs_client_certificates = true}));
    session_ = TlsSession::to_client(false);
    client_ = std::async(std::launch::async, [this, handshake] {
      return connect_by_tls_mode(address_, patience(), handshake);
    });
    socket_ = listening_.acceptConnection();
    while (output_.empty()) receive();
  }

  void receive() {
    char bytes[4096];
    const int size = socket_.receiveBytes(bytes, sizeof bytes);
    CPPUNIT_ASSERT(size > 0);
    CPPUNIT_ASSERT(session_->receive(
        {bytes, static_cast<std::size_t>(size)}, data_, output_));
  }

  void flush() {
    socket_.sendBytes(output_.data(), static_cast<int>(output_.size()));
    output_.clear();
  }

  // Leaves the approval of the client's certificate in output_.
  void shake_hands() {
    flush();
    while (!session_->is_open()) receive();
  }

  std::unique_ptr<Stream> approved_client() {
    shake_hands();
    flush();
    return client_.get().value();
  }

  void reset() {
    socket_.setLinger(true, 0);
    socket_.close();
  }

  const TemporaryDirectory directory_;
  Poco::Net::ServerSocket listening_ = *listen_on("127.0.0.1:0");
  const std::string address_ = listening_.address().toString();
  std::future<Result<std::unique_ptr<Stream>>> client_;

  // The server's end.
  Poco::Net::StreamSocket socket_;
  std::unique_ptr<TlsSession> session_;
  std::string data_;
  std::string output_;
};

TEST(a_server_that_resets_at_once_may_have_no_tls) {
  start();
  reset();

  CPPUNIT_ASSERT_EQUAL(
      "cannot connect to " + address_ +
          ": no response: the connection was reset; does it use TLS?",
      complaint_of(client_.get()));
}

TEST(a_server_that_ends_within_its_handshake_has_tls) {
  start();
  output_.resize(10);
  flush();

  socket_.shutdownSend();

  CPPUNIT_ASSERT_EQUAL(
      "cannot connect to " + address_ + ": it ended the handshake",
      complaint_of(client_.get()));
}

// A proxy may accept the client's certificate without confirming it.
TEST(a_client_goes_on_without_an_approval) {
  start();
  shake_hands();

  CPPUNIT_ASSERT(client_.get().value()->send("question", patience()));

  while (data_.empty()) receive();
  CPPUNIT_ASSERT_EQUAL("question"s, data_);
}

// The wait for the server's approval leaves no time for the request.
TEST(a_client_that_times_out_says_that_it_has_waited_for_the_approval) {
  start({.request_deadline = Clock::now()});

  shake_hands();

  expect_part("waited for the server to confirm its certificate",
              complaint_of(client_.get()));
}

TEST(a_damaged_response_is_an_error_and_no_data) {
  start();
  const auto client = approved_client();
  session_->send("response", output_);
  output_.back() ^= 1;
  flush();

  std::string input;
  expect_part("no response: ",
              complaint_of(client->receive(input, patience())));
  CPPUNIT_ASSERT_EQUAL(""s, input);
}

TEST(a_reset_is_not_the_end_of_a_response) {
  start();
  const auto client = approved_client();

  reset();

  std::string input;
  CPPUNIT_ASSERT_EQUAL("no response: the connection was reset"s,
                       complaint_of(client->receive(input, patience())));
}

}  // namespace raft::tls_stream_test
