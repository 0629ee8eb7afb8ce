// TLS without sockets: what two ends say to each other is passed on by hand.
#include "common/net/tls/tls.h"

#include <cmath>
#include <filesystem>
#include <map>
#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <optional>
#include <string>
#include <vector>

#include <Poco/String.h>

#include "common/logging.h"
#include "common/net/tls/tls_session.h"
#include "tests/support/captured_stderr.h"
#include "tests/support/temporary_directory.h"
#include "tests/support/test.h"
#include "tests/support/test_authority.h"

namespace raft::tls_test {

using namespace std::string_literals;

constexpr char kHost[] = "127.0.0.1";
constexpr char kAccepted[] = "server: \nclient: ";

// Ed25519: of another type than all certificates here.
constexpr char kOtherKey[] =
    "-----BEGIN PRIVATE KEY-----\n"
    "MC4CAQAwBQYDK2VwBCIEINKtZ9dBQ3jO6+03V3W1/R0exH3YGEMWngQJ/8WaUiwE\n"
    "-----END PRIVATE KEY-----\n";

// One end of a connection, with what it has received and has yet to send.
struct End {
  std::unique_ptr<TlsSession> session = {};
  std::string data = {};
  std::string output = {};
  std::string error = {};

  // Passes `bytes` to the session in pieces, as a slow network would.
  void receive(const std::string& bytes, std::size_t at_once) {
    for (std::size_t i = 0; i < bytes.size() && error.empty(); i += at_once) {
      const auto received =
          session->receive(bytes.substr(i, at_once), data, output);
      if (!received) error = received.error().message;
    }
  }
};

struct Pair {
  End server = {};
  End client = {};

  // Exchanges bytes until neither end has more to send.
  void talk(std::size_t at_once = 1000) {
    while (!server.output.empty() || !client.output.empty()) {
      server.receive(std::exchange(client.output, ""), at_once);
      client.receive(std::exchange(server.output, ""), at_once);
    }
  }

  // Why each end has refused the other one.
  std::string errors() const {
    return "server: " + server.error + "\nclient: " + client.error;
  }
};

// Checks the TLS files twice, because only the second check logs an error.
void look_again() {
  for (int i = 0; i < 2; ++i) look_at_tls_files();
}

void start_client(Pair& pair, const std::string& host) {
  pair.client.session = TlsSession::to_server(host);
  CPPUNIT_ASSERT(
      pair.client.session->receive("", pair.client.data, pair.client.output));
}

Pair connect(const std::string& host = kHost,
             bool only_nodes = false,
             std::size_t at_once = 1000) {
  Pair pair;
  pair.server.session = TlsSession::to_client(only_nodes);
  start_client(pair, host);
  pair.talk(at_once);
  return pair;
}

struct Fixture : Test {
  // From now on, both ends have this certificate; "" for none.
  void use(const std::string& certificate, TlsOptions options = {}) {
    if (options.authority_file.empty()) {
      options.authority_file = directory_.write("ca", authority_.pem());
    }
    if (!certificate.empty()) {
      options.certificate_file = directory_.write("node", certificate);
    }
    const auto done = init_tls(options);
    CPPUNIT_ASSERT_MESSAGE(done ? "" : done.error().message, done);
  }

  // Connects a client with `certificate` to a server with the certificate
  // node_.
  Pair connect_with(const std::string& certificate, TlsOptions options) {
    options.needs_client_certificates = true;
    use(node_, options);
    Pair pair;
    pair.server.session = TlsSession::to_client(false);
    use(certificate, options);
    start_client(pair, kHost);
    pair.talk();
    return pair;
  }

  std::string errors_with(const std::string& certificate,
                          const TlsOptions& options) {
    return connect_with(certificate, options).errors();
  }

  // Returns the client's role, or nothing if the client is refused.
  std::optional<ClientRole> role_with(const std::string& certificate,
                                      const TlsOptions& options) {
    const Pair pair = connect_with(certificate, options);
    if (pair.errors() != kAccepted) return std::nullopt;
    return pair.server.session->client_role();
  }

  const TestAuthority authority_;
  const std::string node_ = authority_.certify("IP:127.0.0.1");
  const TemporaryDirectory directory_;
};

// The server's data is larger than one TLS record.
TEST(both_ends_hear_each_other) {
  use(node_);
  Pair pair = connect();
  const std::string much(100'000, 'x');

  pair.client.session->send("question", pair.client.output);
  pair.server.session->send(much, pair.server.output);
  CPPUNIT_ASSERT(!pair.client.output.contains("question"));
  pair.talk();

  CPPUNIT_ASSERT_EQUAL("question"s, pair.server.data);
  CPPUNIT_ASSERT(much == pair.client.data);
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), pair.errors());
}

// The handshake's bytes also arrive one by one.
TEST(bytes_may_arrive_one_by_one) {
  use(node_);
  Pair pair = connect(kHost, false, 1);

  pair.client.session->send("question", pair.client.output);
  pair.talk(1);

  CPPUNIT_ASSERT_EQUAL("question"s, pair.server.data);
}

// end() closes one direction only, as shutdown(2) does without TLS.
TEST(the_server_notices_when_the_client_ends_its_session) {
  use(node_);
  Pair pair = connect();

  pair.client.session->send("last", pair.client.output);
  pair.client.session->end(pair.client.output);
  CPPUNIT_ASSERT(!pair.server.session->has_ended());
  pair.talk();

  CPPUNIT_ASSERT_EQUAL("last"s, pair.server.data);
  CPPUNIT_ASSERT(pair.server.session->has_ended());
  CPPUNIT_ASSERT(!pair.client.session->has_ended());
}

// Each end reports the reason in one line.
TEST(a_client_learns_why_a_server_is_refused) {
  const TestAuthority foreign("another one");
  const TestAuthority namesake;
  const TestAuthority old("old", -1);
  const std::string cas = authority_.pem() + old.pem();
  struct Case {
    std::string certificate = {};
    std::string client = {};
    std::string server = {};
  };
  for (const auto& [certificate, client, server] : std::vector<Case>{
           {foreign.certify("IP:127.0.0.1"),
            "it is not signed by the certificate authority in --tls-ca",
            ": another CA has signed it"},
           {foreign.certify("IP:127.0.0.1") + foreign.pem(),
            "it is not signed by the certificate authority in --tls-ca",
            ": another CA has signed it"},
           {namesake.certify("IP:127.0.0.1"),
            "it is not signed by the certificate authority in --tls-ca",
            ": another CA has signed it"},
           {authority_.certify("IP:127.0.0.1", -1),
            "it has expired",
            ": it or its CA has expired"},
           {old.certify("IP:127.0.0.1"),
            "its CA has expired",
            ": it or its CA has expired"},
           {authority_.certify("IP:127.0.0.2,DNS:other.test"),
            "it is for another host",
            ", for its name or its use"},
           {authority_.certify(""),
            "it has no subjectAltName, where its host must be",
            ", for its name or its use"},
           {authority_.certify("IP:127.0.0.1", 3600, "clientAuth"),
            "it is for another use, see its extendedKeyUsage",
            ", for its name or its use"}}) {
    use(certificate, {.authority_file = directory_.write("cas", cas)});
    CPPUNIT_ASSERT_EQUAL("server: the other end refuses this certificate" +
                             server +
                             "\nclient: its certificate is refused: " + client,
                         connect().errors());
  }
}

// Each version of OpenSSL rejects a name with a null byte.
TEST(a_host_name_that_openssl_rejects_fails_the_connection) {
  use(authority_.certify("DNS:db.test"));
  End client{.session = TlsSession::to_server("db.test\0x"s)};

  const auto begun = client.session->receive("", client.data, client.output);

  CPPUNIT_ASSERT(!begun);
  CPPUNIT_ASSERT_EQUAL(
      "OpenSSL rejects the host name \"db.test\\u0000x\"; use another name or "
      "an IP address that the server's certificate has"s,
      begun.error().message);
  CPPUNIT_ASSERT(begun.error().cause == ErrorCause::kCertificate);
  CPPUNIT_ASSERT_EQUAL(""s, client.output);
}

// OpenSSL 3 compares these names with the certificate, and 4 rejects them.
TEST(an_unusual_host_name_accepts_no_certificate_of_another_host) {
  use(authority_.certify("DNS:other.test"));
  for (const char* host : {"db.test.", "a", "-db.test", "db..test"}) {
    Pair pair{.server = {.session = TlsSession::to_client(false)},
              .client = {.session = TlsSession::to_server(host)}};

    End& client = pair.client;
    const auto begun = client.session->receive("", client.data, client.output);
    pair.talk();

    CPPUNIT_ASSERT_MESSAGE(
        host, !begun || client.error.ends_with("it is for another host"));
  }
}

// This happens after a power cut, on a machine whose clock has no battery.
TEST(a_clock_that_is_behind_is_named) {
  use(node_);
  X509_VERIFY_PARAM_set_time(SSL_CTX_get0_param(tls_context().get()), 1);

  CPPUNIT_ASSERT_EQUAL(
      "its certificate is refused: its CA is not valid yet, by this machine's "
      "clock"s,
      connect().client.error);
}

// The server's CA must have signed the client's certificate.
TEST(a_client_needs_a_certificate_where_one_is_demanded) {
  const TestAuthority foreign;
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted),
                       errors_with(authority_.certify("DNS:someone"), {}));
  CPPUNIT_ASSERT_EQUAL(
      "server: it shows no certificate\n"
      "client: the other end demands a certificate, see --tls-cert"s,
      errors_with("", {}));
  CPPUNIT_ASSERT_EQUAL(
      "server: its certificate is refused: it is not signed by the "
      "certificate authority in --tls-ca\nclient: the other end refuses this "
      "certificate: another CA has signed it"s,
      errors_with(foreign.certify("DNS:someone"), {}));
  CPPUNIT_ASSERT_EQUAL(
      "server: its certificate is refused: it has expired\n"
      "client: the other end refuses this certificate: it or its CA has "
      "expired"s,
      errors_with(authority_.certify("DNS:someone", -1), {}));
}

// A company's CA also signs certificates for many unrelated clients.
TEST(only_clients_with_these_names_may_come) {
  add_node_certificate("10.0.0.1:7101");
  const auto errors_for = [&](const std::string& names,
                              std::vector<std::string> allowed) {
    return errors_with(authority_.certify(names),
                       {.client_names = std::move(allowed)});
  };
  const auto refused = [](const std::string& names) {
    return "server: its certificate is refused: it has none of the names in "
           "--tls-client-names or another list, but " +
           names +
           "\nclient: the other end refuses this certificate, for its name or "
           "its use";
  };

  for (const auto& [names, shown] : std::map<std::string, std::string>{
           {"", "certified"},
           {"DNS:a.test,DNS:backup.test",
            "certified, DNS:a.test, DNS:backup.test"},
           {"IP:10.0.0.9", "certified, IP Address:10.0.0.9"},
           {"IP:10.0.0.1", ""}}) {
    CPPUNIT_ASSERT_EQUAL(
        std::string(kAccepted),
        errors_for(names, {"certified", "backup.test", "10.0.0.9"}));
    CPPUNIT_ASSERT_EQUAL(shown.empty() ? kAccepted : refused(shown),
                         errors_for(names, {"other"}));
  }
  CPPUNIT_ASSERT_EQUAL(refused("certified, DNS:*.test"),
                       errors_for("DNS:*.test", {"backup.test"}));
  // The common name matches even if the certificate also has a DNS name.
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted),
                       errors_for("DNS:a.test", {"certified"}));
}

// Prometheus needs no right to delete a key.
TEST(a_client_has_the_role_of_its_name) {
  const TlsOptions options{.needs_client_certificates = true,
                           .client_names = {"admin.test", "both.test"},
                           .user_names = {"shop.test", "both.test"},
                           .reader_names = {"reports.test"},
                           .viewer_names = {"prometheus.test"}};

  const auto role_of_name = [&](const std::string& name) {
    return role_with(authority_.certify("DNS:" + name), options);
  };

  CPPUNIT_ASSERT(ClientRole::kOperator == role_of_name("admin.test"));
  CPPUNIT_ASSERT(ClientRole::kUser == role_of_name("shop.test"));
  CPPUNIT_ASSERT(ClientRole::kUser == role_of_name("both.test"));
  CPPUNIT_ASSERT(ClientRole::kReader == role_of_name("reports.test"));
  CPPUNIT_ASSERT(ClientRole::kViewer == role_of_name("prometheus.test"));
}

// A typing error in a list must not grant rights. Each bit of `given` stands
// for one list.
TEST(with_any_lists_only_listed_clients_and_nodes_are_accepted) {
  add_node_certificate("10.0.0.1:7101");
  const std::string unlisted = authority_.certify("DNS:reports.test");
  const std::string node = authority_.certify("IP:10.0.0.1");

  for (int given = 1; given < 16; ++given) {
    TlsOptions options;
    if ((given & 1) != 0) options.client_names = {"admin.test"};
    if ((given & 2) != 0) options.user_names = {"shop.test"};
    if ((given & 4) != 0) options.reader_names = {"reprots.test"};
    if ((given & 8) != 0) options.viewer_names = {"prometheus.test"};

    CPPUNIT_ASSERT(!role_with(unlisted, options));
    CPPUNIT_ASSERT(role_with(node, options) == ClientRole::kOperator);
  }
}

// A company's authority names people by e-mail address, and services by URI.
TEST(each_kind_of_name_matches_in_each_list) {
  struct Name {
    std::string certified = {};
    std::string listed = {};
    std::string similar = {};
  };
  const std::vector<Name> names = {
      {"", "Certified", "certifie"},
      {"DNS:shop.test", "SHOP.test", "*.test"},
      {"IP:10.0.0.9", "10.0.0.9", "10.0.0.90"},
      {"IP:fd00::9", "FD00:0::9", "fd00::"},
      {"email:Ann@corp.test", "ann@CORP.test", "corp.test"},
      {"URI:spiffe://corp/shop", "SPIFFE://Corp/shop", "spiffe://corp/Shop"},
      {"URI:urn:shop", "URN:shop", "urn:shop:2"},
      {"otherName:msUPN;UTF8:ann@corp", "ann@corp", "ann"},
      {"RID:1.2.3.4.5", "1.2.3.4.5", "1.2.3.4.50"},
      {"email:bob@corp.test,email:ann@corp.test", "ann@corp.test", "ann@"}};
  const std::map<ClientRole, std::vector<std::string> TlsOptions::*> lists = {
      {ClientRole::kOperator, &TlsOptions::client_names},
      {ClientRole::kUser, &TlsOptions::user_names},
      {ClientRole::kReader, &TlsOptions::reader_names},
      {ClientRole::kViewer, &TlsOptions::viewer_names}};

  for (const auto& [certified, listed, similar] : names) {
    const std::string certificate = authority_.certify(certified);
    for (const auto& [role, list] : lists) {
      TlsOptions options{.client_names = {"admin.test"}};
      options.*list = {listed};
      CPPUNIT_ASSERT_MESSAGE(listed, role_with(certificate, options) == role);
      options.*list = {similar};
      CPPUNIT_ASSERT_MESSAGE(similar, !role_with(certificate, options));
    }
  }
}

// Prometheus may run on a node's machine, with a certificate that names both.
TEST(a_listed_name_restricts_a_certificate_that_also_names_a_node) {
  add_node_certificate("10.0.0.1:7101");

  const auto role =
      role_with(authority_.certify("DNS:prometheus.test,IP:10.0.0.1"),
                {.viewer_names = {"prometheus.test"}});

  CPPUNIT_ASSERT(role == ClientRole::kViewer);
}

// On a server's machine, health checks and operators have no other certificate.
TEST(a_servers_own_certificate_may_do_everything) {
  CPPUNIT_ASSERT_EQUAL(
      std::string(kAccepted),
      errors_with(authority_.certify("IP:10.0.0.1"),
                  {.client_names = {"other"}, .host_for_clients = "10.0.0.1"}));
}

// A node's certificate names a host that add_node_certificate() was given.
TEST(only_a_node_may_speak_to_nodes) {
  const std::string refused =
      "server: its certificate is refused: it names no node, but certified, IP "
      "Address:127.0.0.1\n"
      "client: the other end refuses this certificate, for its name or its "
      "use";
  use(node_);
  CPPUNIT_ASSERT_EQUAL(refused, connect(kHost, true).errors());

  add_node_certificate("other.test:7101");
  CPPUNIT_ASSERT_EQUAL(refused, connect(kHost, true).errors());

  add_node_certificate("127.0.0.1:7101");
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect(kHost, true).errors());
  use(authority_.certify("IP:127.0.0.1,DNS:*.test"));
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect(kHost, true).errors());
  use(authority_.certify("IP:::1,IP:127.0.0.1"));
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect(kHost, true).errors());
  // Public authorities sign for servers only.
  use(authority_.certify("IP:127.0.0.1", 3600, "serverAuth"));
  Pair pair = connect(kHost, true);
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), pair.errors());

  remove_node_certificate("127.0.0.1:7101");
  pair.client.session->send("question", pair.client.output);
  pair.talk();
  CPPUNIT_ASSERT_EQUAL("server: it is no longer a member\nclient: "s,
                       pair.errors());
  CPPUNIT_ASSERT_EQUAL(refused, connect(kHost, true).errors());
}

// A client must know this before it sends a write, which it can't take back.
TEST(a_client_knows_that_it_is_accepted) {
  use(node_, {.needs_client_certificates = true});
  Pair pair;
  pair.server.session = TlsSession::to_client(false);
  start_client(pair, kHost);
  pair.server.receive(std::exchange(pair.client.output, ""), 1000);
  pair.client.receive(std::exchange(pair.server.output, ""), 1000);
  CPPUNIT_ASSERT(pair.client.session->is_open());
  CPPUNIT_ASSERT(pair.client.session->awaits_approval());

  pair.talk();

  CPPUNIT_ASSERT(!pair.client.session->awaits_approval());
  use(node_);
  CPPUNIT_ASSERT(!connect().client.session->awaits_approval());
}

// The approval is a session ticket. Newer libraries send none if both stateless
// tickets and the cache are off: https://github.com/openssl/openssl/pull/30639
TEST(the_session_cache_is_on_but_stores_nothing) {
  use(node_, {.needs_client_certificates = true});

  const Pair pair = connect();

  SSL_CTX* const context = tls_context().get();
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), pair.errors());
  CPPUNIT_ASSERT(SSL_CTX_get_session_cache_mode(context) &
                 SSL_SESS_CACHE_SERVER);
  CPPUNIT_ASSERT_EQUAL(0L, SSL_CTX_sess_number(context));
}

// The handshake of TLS 1.2 ends with the server's approval.
TEST(a_client_awaits_no_approval_with_tls_1_2) {
  use(node_, {.needs_client_certificates = true});
  SSL_CTX_set_max_proto_version(tls_context().get(), TLS1_2_VERSION);

  const Pair pair = connect();

  CPPUNIT_ASSERT(pair.client.session->is_open());
  CPPUNIT_ASSERT(!pair.client.session->awaits_approval());
}

// Both ends report the damage, and the server sends no data afterwards.
TEST(a_damaged_record_ends_the_session) {
  use(node_);
  Pair pair = connect();
  pair.client.session->send("question", pair.client.output);

  pair.client.output.back() ^= 1;
  pair.talk();
  pair.server.session->send("response", pair.server.output);

  CPPUNIT_ASSERT_EQUAL(""s, pair.server.data);
  CPPUNIT_ASSERT_EQUAL(""s, pair.server.output);
  CPPUNIT_ASSERT(pair.server.error.ends_with("bad record mac"));
  CPPUNIT_ASSERT(pair.client.error.ends_with("bad record mac"));
}

// The callback adds the general error that OpenSSL 3.2 and later add.
TEST(the_cause_of_an_error_is_named_whichever_library_is_loaded) {
  use(node_);
  SSL_CTX_set_info_callback(tls_context().get(),
                            [](const SSL*, int event, int) {
                              constexpr int kRecordLayerFailure = 313;
                              if (event == SSL_CB_WRITE_ALERT)
                                ERR_raise(ERR_LIB_SSL, kRecordLayerFailure);
                            });
  Pair pair = connect();
  pair.client.session->send("question", pair.client.output);

  pair.client.output.back() ^= 1;
  pair.talk();

  CPPUNIT_ASSERT_MESSAGE(pair.server.error,
                         pair.server.error.ends_with("bad record mac"));
}

// A server without TLS answers like this.
TEST(a_response_without_tls_is_an_error) {
  use(node_);
  for (const char* const answer : {"HTTP/1.1 400 Bad Request\r\n\r\n",
                                   "{\"ok\":false}\n",
                                   "SSH-2.0\r\n"}) {
    Pair pair;
    start_client(pair, kHost);

    pair.client.receive(answer, 1000);

    CPPUNIT_ASSERT_EQUAL("it does not use TLS"s, pair.client.error);
  }
}

// The old certificate stays in use if the new one can't be loaded, or if others
// accept only the old one.
TEST(a_changed_certificate_is_used_without_a_restart) {
  use(authority_.certify("DNS:old.test"), {.is_server = true});
  const std::string foreign = TestAuthority("another").certify("DNS:new.test");
  const std::string next = authority_.certify("DNS:new.test");

  for (const std::string& worse :
       {"half of a fi"s,
        next.substr(0, next.find("-----BEGIN PRIVATE")) + kOtherKey,
        authority_.certify("DNS:new.test", -1),
        authority_.certify("DNS:new.test", 3600, "clientAuth"),
        foreign}) {
    directory_.write("node", worse);
    look_again();
    CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect("old.test").errors());
  }
  directory_.write("node", next);
  look_again();
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect("new.test").errors());

  // Once the CA is replaced, the old certificate is no better than the new one.
  directory_.write("ca", TestAuthority("another").pem());
  look_again();
  directory_.write("node", foreign);
  look_again();
  CPPUNIT_ASSERT(connect("old.test").errors() != kAccepted);
}

// A renewal may delete the file first. If it stays away, that is logged once.
TEST(a_certificate_stays_in_use_while_its_file_is_missing) {
  use(node_, {.is_server = true, .host_for_clients = kHost});
  CPPUNIT_ASSERT(init_logging("error"));
  const CapturedStderr log;

  std::filesystem::remove(directory_.file("node"));
  look_again();
  look_again();

  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect().errors());
  CPPUNIT_ASSERT(log.lines() ==
                 std::vector{"Error cannot read " + directory_.file("node") +
                             ": No such file or directory; the TLS "
                             "certificates from before stay in use"});
  directory_.write("node", authority_.certify("IP:127.0.0.1,DNS:new.test"));
  look_again();
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect("new.test").errors());
}

// The key in that file is the server's own, and not that of the authority.
TEST(a_lasting_certificate_in_one_file_with_its_authority_has_no_warning) {
  constexpr long kYearS = 365 * 86400;
  const TestAuthority lasting("lasting", kYearS);
  CPPUNIT_ASSERT(init_logging("warning"));
  const CapturedStderr log;

  use(lasting.certify("DNS:node.test", kYearS) + lasting.pem(),
      {.authority_file = directory_.file("node"),
       .is_server = true,
       .host_for_clients = "node.test"});

  CPPUNIT_ASSERT(log.lines().empty());
}

TEST(a_certificate_names_an_ipv6_host_without_brackets_and_zone) {
  CPPUNIT_ASSERT_EQUAL("::1"s, certified_host("[::1]:7001"));
  CPPUNIT_ASSERT_EQUAL("::1"s, certified_host("[::1%lo]:7001"));
}

// Everyone would refuse this server, and report only that no node leads.
TEST(a_certificate_for_another_host_is_not_used) {
  // openssl's manuals put the host into the common name, too.
  const std::string other =
      authority_.certify("IP:127.0.0.9", 3600, "", "SHA256", kHost);
  TlsOptions options{.certificate_file = directory_.write("node", other),
                     .authority_file = directory_.write("ca", authority_.pem()),
                     .is_server = true,
                     .host_for_clients = kHost,
                     .host_for_nodes = kHost};
  const auto refused = init_tls(options);
  CPPUNIT_ASSERT_EQUAL("the certificate in " + options.certificate_file +
                           " is for another host than 127.0.0.1, where others "
                           "look for this server",
                       refused.error().message);

  // A single node may be known by another name, such as that of a proxy.
  for (const std::string host_for_nodes : {kHost, ""}) {
    options.host_for_nodes = host_for_nodes;
    use(node_, options);
    directory_.write("node", other);
    look_again();
    CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect().errors());
  }
  use(other, options);
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect("127.0.0.9").errors());
}

// tls_expiry() is the earliest expiry in the chain, so alerts come in time.
TEST(a_server_knows_when_its_certificate_expires) {
  const auto days_left = [] {
    return std::lround(std::difftime(tls_expiry(), std::time(nullptr)) / 86400);
  };
  use(node_);
  CPPUNIT_ASSERT_EQUAL(std::time_t{0}, tls_expiry());

  use(authority_.certify("IP:::1", 10 * 86400), {.is_server = true});
  CPPUNIT_ASSERT_EQUAL(1L, days_left());  // the CA expires first

  const TestAuthority lasting("lasting", 9 * 86400);
  use(lasting.certify("IP:::1", 3 * 86400),
      {.authority_file = directory_.write("lasting", lasting.pem()),
       .is_server = true});
  CPPUNIT_ASSERT_EQUAL(3L, days_left());
}

// The error also says what is wrong with the file.
TEST(a_file_that_can_not_be_used_is_named) {
  const std::string ca = authority_.pem();
  const std::string leaf = node_.substr(0, node_.find("-----BEGIN PRIVATE"));
  const std::string key = node_.substr(leaf.size());
  const std::string weak = authority_.certify("DNS:weak", 3600, "", "SHA1");
  const std::string no_key =
      "key has no private key in PEM without a pass phrase";
  const std::string unfit =
      "the key in key is not that of the certificate in node";
  struct Case {
    std::string error = {};
    std::string certificate = {};
    std::string key = {};
    std::string authority = {};
  };
  for (const auto& [error, certificate, own_key, authority] : std::vector<Case>{
           {"ca has no certificate in PEM", leaf, key, ""},
           {"node has no certificate in PEM", "", key, ca},
           {"node has no certificate in PEM; it is not UTF-8: save it as UTF-8",
            "\xFF\xFE-\0-\0"s,
            key,
            ca},
           {"node has no certificate in PEM; it is binary, and openssl "
            "converts "
            "it",
            "0\x82\x01\x01",
            key,
            ca},
           {no_key, leaf, ca, ca},
           {no_key, leaf, key.substr(0, 60), ca},
           {unfit, leaf, authority_.certify("DNS:other.test"), ca},
           {unfit, leaf, kOtherKey, ca},
           {"cannot use certificate 1 in node: ca md too weak", weak, weak, ca},
           {"cannot use certificate 2 in node: ca md too weak",
            leaf + weak,
            key,
            ca},
           {"ca, line 3: cannot read this certificate: bad end line",
            leaf,
            key,
            "# Ours\n\n" + ca.substr(0, 300) + "\n" + ca}}) {
    // The library decides what is weak: OpenSSL 3.5 takes SHA-1.
    const bool takes_sha1 = OpenSSL_version_num() >= 0x30500000L;
    if (takes_sha1 && error.ends_with("too weak")) continue;
    const auto done =
        init_tls({.certificate_file = directory_.write("node", certificate),
                  .key_file = directory_.write("key", own_key),
                  .authority_file = directory_.write("ca", authority)});
    CPPUNIT_ASSERT_MESSAGE(error, !done);
    CPPUNIT_ASSERT_EQUAL(
        error, Poco::replace(done.error().message, directory_.file(""), ""s));
  }
  const auto done = init_tls({.authority_file = "/gone"});
  CPPUNIT_ASSERT_EQUAL("cannot read /gone: No such file or directory"s,
                       done.error().message);
  CPPUNIT_ASSERT(tls_mode() == TlsMode::kOff);
}

// `cat ca.pem node.pem` produces this order.
TEST(a_certificate_may_stand_behind_its_authority) {
  use(authority_.pem() + node_);
  CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect().errors());
}

// PEM files may be concatenated without a newline, and may have a byte order
// mark, CRLF, or other text between the blocks, in any encoding.
TEST(untidy_pem_files_are_accepted) {
  const std::string before = TestAuthority("old").pem();
  const std::string ca = authority_.pem();
  const auto without_end = [](const std::string& text) {
    return text.substr(0, text.size() - 1);
  };
  const auto to_crlf = [](const std::string& text) {
    return Poco::replace(text, "\n"s, "\r\n"s);
  };

  for (const std::string& text : {without_end(before) + ca,
                                  without_end(before) + "\xEF\xBB\xBF" + ca,
                                  to_crlf(before + ca),
                                  "\xEF\xBB\xBF" + ca,
                                  "Caf\xE9\n" + ca,
                                  "Subject: CN = old\n" + before + "\n # \n" +
                                      without_end(kOtherKey) + ca}) {
    use(Poco::replace(node_, "-----\n-----"s, "----------"s),
        {.authority_file = directory_.write("joined", text)});
    CPPUNIT_ASSERT_EQUAL(std::string(kAccepted), connect().errors());
  }
}

}  // namespace raft::tls_test
