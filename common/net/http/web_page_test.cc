// Tests that the requests of web pages are refused, and that those of programs
// and people are not.
#include "common/net/http/web_page.h"

#include "tests/support/test.h"

namespace raft::web_page_test {

// Whether a request comes from this machine or from another.
constexpr bool kLocal = true;
constexpr bool kRemote = false;

bool is_refused(const HttpHeaders& headers, bool is_local) {
  return refusal_of_page({.headers = headers}, "kv.example.com:7001", is_local)
      .has_value();
}

TEST(page_of_any_site_is_refused) {
  for (const HttpHeaders& headers :
       {HttpHeaders{{"origin", "http://evil.example"}},
        {{"Origin", "null"}},
        {{"Origin", "http://localhost:7001"}},
        {{"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Mode", "no-cors"}},
        {{"Sec-Fetch-Site", "same-site"}}}) {
    CPPUNIT_ASSERT(is_refused(headers, kLocal));
    CPPUNIT_ASSERT(is_refused(headers, kRemote));
  }
}

TEST(programs_and_links_are_served) {
  for (const HttpHeaders& headers :
       {HttpHeaders{},
        {{"Sec-Fetch-Site", "none"}, {"Sec-Fetch-Mode", "navigate"}},
        {{"Sec-Fetch-Site", "cross-site"}, {"Sec-Fetch-Mode", "navigate"}},
        {{"Sec-Fetch-Mode", "cors"}}}) {
    CPPUNIT_ASSERT(!is_refused(headers, kLocal));
    CPPUNIT_ASSERT(!is_refused(headers, kRemote));
  }
}

TEST(a_local_request_whose_host_is_a_web_site_is_refused) {
  for (const char* host : {"evil.example:7001",
                           "evil.example",
                           "evil.example:9000",
                           "evil.example:80",
                           "127.0.0.1.evil.example:7001",
                           "localhost.evil.example"}) {
    CPPUNIT_ASSERT_MESSAGE(host, is_refused({{"Host", host}}, kLocal));
    CPPUNIT_ASSERT_MESSAGE(host, !is_refused({{"Host", host}}, kRemote));
  }
  for (const char* host : {"",
                           "localhost",
                           "LocalHost:9000",
                           "kv.localhost:7001",
                           "kv.LocalHost",
                           "localhost.:7001",
                           "127.0.0.1:9000",
                           "[::1]:7001",
                           "[::1]",
                           "10.0.0.1",
                           "node-1:7001",
                           "KV.example.com:9000"}) {
    CPPUNIT_ASSERT_MESSAGE(host, !is_refused({{"Host", host}}, kLocal));
  }
}

// A web page can forge every header that a proxy adds, but not the header Host.
TEST(only_allowed_hosts_admit_a_proxy_and_forwarding_headers_do_not) {
  const auto is_refused_at = [](const char* host) {
    return is_refused({{"Host", host},
                       {"X-Forwarded-For", "10.0.0.9"},
                       {"X-Forwarded-Host", "localhost"},
                       {"Forwarded", "for=10.0.0.9"},
                       {"Via", "1.1 proxy"}},
                      kLocal);
  };
  for (const char* host : {"db.example", "db.example:8080"}) {
    CPPUNIT_ASSERT(is_refused_at(host));
    CPPUNIT_ASSERT(allow_hosts("kv.test, DB.example"));
    CPPUNIT_ASSERT(!is_refused_at(host));
    CPPUNIT_ASSERT(is_refused_at("evil.example"));
    CPPUNIT_ASSERT(allow_hosts(""));
  }
}

TEST(allow_hosts_refuses_ports_urls_and_wildcards) {
  for (const char* names :
       {"db.example:8080", "https://db.example", "*", "kv,*.example"}) {
    CPPUNIT_ASSERT_MESSAGE(names, !allow_hosts(names));
  }
}

// A form's POST is also a navigation, but must not count as a followed link.
TEST(only_a_get_can_be_a_link) {
  const HttpHeaders headers = {{"Sec-Fetch-Site", "cross-site"},
                               {"Sec-Fetch-Mode", "navigate"}};
  CPPUNIT_ASSERT(!is_refused(headers, kLocal));
  CPPUNIT_ASSERT(
      refusal_of_page({.method = "POST", .headers = headers}, "h:1", kLocal));
}

}  // namespace raft::web_page_test
