// Reads the TLS files, and builds OpenSSL's context (SSL_CTX) from them.
//
// Inside common/ only. Any thread may call.
#pragma once

#include <array>
#include <memory>
#include <string>

#include "common/net/tls/tls.h"
#include "common/result.h"

namespace raft {

// The contents of the certificate, key and CA files, in this order.
using TlsTexts = std::array<std::string, 3>;

Result<TlsTexts> read_tls_files(const TlsOptions& options);

// Builds a context from the files' contents, or says why they can't be used.
Result<std::shared_ptr<SSL_CTX>> make_tls_context(const TlsOptions& options,
                                                  const TlsTexts& texts);

}  // namespace raft
