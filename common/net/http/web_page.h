// Refuses requests that a web page makes a browser send (cross-site request
// forgery). Any page can target every server that the browser reaches, on this
// machine or in the company's network.
//
// - A browser names the page's site in the header Origin, which programs don't
//   send. Only a GET may lack it, and then Sec-Fetch-Site may reveal the page.
// - A site can point its own name at a server's address (DNS rebinding). The
//   browser then treats page and server as one site. But the header Host has
//   that name, and on this machine a server is known by other names. No other
//   header helps then, because the page may have written it.
#pragma once

#include <optional>
#include <string>

#include "common/net/http/http.h"
#include "common/result.h"

namespace raft {

// Allows the comma-separated `names`, such as a proxy's, in the Host header of
// requests to this process. Fails if one is no plain host name. Call it before
// starting any thread.
Result<void> allow_hosts(const std::string& names);

// Returns why `request` is refused as coming from a web page, or nothing if it
// is accepted. `address` is the HOST:PORT that the server announces to clients.
// `is_local` says that the request comes from this machine, where a browser, a
// tunnel or a proxy may have sent it. Any thread may call.
std::optional<std::string> refusal_of_page(const HttpRequest& request,
                                           const std::string& address,
                                           bool is_local);

}  // namespace raft
