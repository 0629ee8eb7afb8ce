#include "common/net/tls/tls.h"

#include <algorithm>
#include <atomic>
#include <ctime>
#include <mutex>
#include <openssl/ssl.h>
#include <set>
#include <utility>

#include "common/deadline.h"
#include "common/logging.h"
#include "common/net/tls/certificates.h"
#include "common/net/tls/client_names.h"
#include "common/net/tls/tls_context.h"

namespace raft {
namespace {

using Context = std::shared_ptr<SSL_CTX>;

constexpr std::chrono::seconds kBetweenLooks(1);  // for changed files
constexpr std::time_t kDayS = 24 * 3600;
constexpr std::time_t kWarningDays = 14;  // before a certificate expires

struct Loaded {
  TlsTexts texts = {};
  Context context = {};
  Outlook outlook = {};  // of a server's certificate
};

// Whether others that know this end as `host` accept its certificate.
bool is_for(const Loaded& loaded, const std::string& host) {
  return is_for_host(SSL_CTX_get0_certificate(loaded.context.get()), host);
}

std::string for_another(const TlsOptions& options, const std::string& host) {
  return "the certificate in " + options.certificate_file +
         " is for another host than " + host +
         ", where others look for this server";
}

Result<Loaded> load(const TlsOptions& options, const TlsTexts& texts) {
  const auto context = make_tls_context(options, texts);
  if (!context) return std::unexpected(context.error());
  Loaded loaded{.texts = texts, .context = *context};
  if (!options.is_server) return loaded;
  const std::string& host = options.host_for_nodes;
  if (!host.empty() && !is_for(loaded, host)) {
    return failure(for_another(options, host));
  }
  loaded.outlook = outlook_of(context->get());
  return loaded;
}

bool is_accepted(const Outlook& outlook) {
  return outlook.refusal.empty() && std::time(nullptr) < outlook.expiry;
}

// Returns the most restricted role whose list matches, or else kOperator. A
// contact address counts here, so that a client that is listed by it can't
// become an operator.
ClientRole highest_role_of(X509* certificate, const TlsOptions& options) {
  const auto matches = [&](const std::vector<std::string>& names) {
    return std::ranges::any_of(names, [&](const std::string& name) {
      return has_client_name(certificate, name) ||
             has_contact_address(certificate, name);
    });
  };
  if (matches(options.viewer_names)) return ClientRole::kViewer;
  if (matches(options.reader_names)) return ClientRole::kReader;
  if (matches(options.user_names)) return ClientRole::kUser;
  return ClientRole::kOperator;
}

void warn_if_restricted(const Loaded& loaded, const TlsOptions& options) {
  X509* const own = SSL_CTX_get0_certificate(loaded.context.get());
  if (highest_role_of(own, options) == ClientRole::kOperator) return;
  log_warning(
      "--tls-user-names, --tls-reader-names or --tls-viewer-names matches this "
      "node's own certificate (" +
      names_of(own) +
      "): it is restricted as a client, but may still send RPCs; give each "
      "client a certificate with a name of its own");
}

class Tls {
 public:
  Result<void> init(const TlsOptions& options) {
    const auto texts = read_tls_files(options);
    if (!texts) return std::unexpected(texts.error());
    const auto loaded = load(options, *texts);
    if (!loaded) return std::unexpected(loaded.error());
    const std::lock_guard lock(mutex_);
    options_ = options;
    use(*loaded);
    mode_ = options.is_optional ? TlsMode::kOptional : TlsMode::kRequired;
    return {};
  }

  TlsMode mode() const { return mode_; }

  const TlsOptions& options() const { return options_; }

  void look_at_files() {
    const std::lock_guard lock(mutex_);
    if (loaded_.context != nullptr) look_for_changes();
  }

  Context context() {
    const std::lock_guard lock(mutex_);
    if (Clock::now() >= next_look_) look_for_changes();
    return loaded_.context;
  }

  std::time_t expiry() {
    const std::lock_guard lock(mutex_);
    return loaded_.outlook.expiry;
  }

  void add_node(const std::string& host) {
    const std::lock_guard lock(mutex_);
    nodes_.insert(host);
  }

  void remove_node(const std::string& host) {
    const std::lock_guard lock(mutex_);
    nodes_.erase(nodes_.find(host));
  }

  bool is_node(X509* certificate) {
    const std::lock_guard lock(mutex_);
    return std::ranges::any_of(nodes_, [&](const std::string& host) {
      return has_name(certificate, host);
    });
  }

  bool is_own(X509* certificate) const {
    const std::string& host = options_.host_for_clients;
    return !host.empty() && is_for_host(certificate, host);
  }

 private:
  void use(const Loaded& loaded) {
    loaded_ = loaded;
    if (has_key(loaded.texts[2]) && loaded.texts[2] != loaded.texts[1]) {
      log_warning(
          options_.authority_file +
          " also has a private key: anyone who reads it can sign certificates");
    }
    const std::string& host = options_.host_for_clients;
    if (!host.empty() && !is_for(loaded, host)) {
      log_warning(for_another(options_, host) + ", so clients refuse it");
    }
    if (!host.empty()) warn_if_restricted(loaded, options_);
    next_warning_ = {};
    warn();
  }

  // Reloads the files if they have changed. A certificate and its key don't
  // match while only one has been replaced, so an error is logged only if the
  // next check finds it again.
  void look_for_changes() {
    next_look_ = Clock::now() + kBetweenLooks;
    warn();
    const auto texts = read_tls_files(options_);
    if (texts && *texts == loaded_.texts) return;
    const auto loaded =
        texts ? load(options_, *texts) : std::unexpected(texts.error());
    const std::string complaint =
        loaded ? why_worse(*loaded) : loaded.error().message;
    if (complaint.empty()) {
      complaint_.clear();
      log_information("read the changed TLS certificates");
      return use(*loaded);
    }
    if (complaint == complaint_ && !std::exchange(has_complained_, true)) {
      log_error(complaint + "; the TLS certificates from before stay in use");
    }
    if (complaint != complaint_) has_complained_ = false;
    complaint_ = complaint;
  }

  // Returns why `loaded` must not be used, or "". A new certificate that others
  // refuse does not replace one that they accept.
  std::string why_worse(const Loaded& loaded) const {
    if (loaded.texts[0] == loaded_.texts[0]) return "";
    if (!is_accepted(loaded_.outlook)) return "";
    const std::string& host = options_.host_for_clients;
    if (!host.empty() && is_for(loaded_, host) && !is_for(loaded, host)) {
      return for_another(options_, host);
    }
    return describe(loaded.outlook);
  }

  // Returns why others refuse the certificate, or "" if they accept it.
  std::string describe(const Outlook& outlook) const {
    if (outlook.refusal.empty()) return "";
    return "others refuse the certificate in " + options_.certificate_file +
           ": " + outlook.refusal;
  }

  // Warns once a day while others refuse the certificate, or it expires soon.
  void warn() {
    const Outlook& outlook = loaded_.outlook;
    if (!options_.is_server || Clock::now() < next_warning_) return;
    next_warning_ = Clock::now() + std::chrono::hours(24);
    if (!outlook.refusal.empty()) return log_warning(describe(outlook));
    const std::time_t left_s = outlook.expiry - std::time(nullptr);
    if (left_s > kWarningDays * kDayS) return;
    log_warning(
        "the certificate in " + options_.certificate_file + ", or its CA, " +
        (left_s < 0
             ? "has expired"
             : "expires in " + std::to_string(left_s / kDayS) + " days"));
  }

  std::atomic<TlsMode> mode_ = TlsMode::kOff;
  TlsOptions options_;
  std::mutex mutex_;  // guards the rest
  Loaded loaded_;
  TimePoint next_look_ = {};
  TimePoint next_warning_ = {};
  std::string complaint_;  // the files' error at the last check
  bool has_complained_ = false;
  std::multiset<std::string> nodes_;  // hosts, once for each add_node()
};

Tls& tls() {
  static Tls instance;
  return instance;
}

}  // namespace

Result<void> init_tls(const TlsOptions& options) {
  return tls().init(options);
}

TlsMode tls_mode() {
  return tls().mode();
}

const TlsOptions& tls_options() {
  return tls().options();
}

void look_at_tls_files() {
  tls().look_at_files();
}

Context tls_context() {
  return tls().context();
}

std::time_t tls_expiry() {
  return tls().expiry();
}

void add_node_certificate(const std::string& address) {
  tls().add_node(certified_host(address));
}

void remove_node_certificate(const std::string& address) {
  tls().remove_node(certified_host(address));
}

bool is_node_certificate(X509* certificate) {
  return tls().is_node(certificate);
}

std::optional<ClientRole> role_of(X509* certificate) {
  const auto has_one_of = [&](const std::vector<std::string>& names) {
    return std::ranges::any_of(names, [&](const std::string& name) {
      return has_client_name(certificate, name);
    });
  };
  const TlsOptions& options = tls_options();
  const bool is_listed =
      has_one_of(options.client_names) || has_one_of(options.user_names) ||
      has_one_of(options.reader_names) || has_one_of(options.viewer_names);
  const bool needs_no_list = !options.has_names() ||
                             tls().is_own(certificate) ||
                             is_node_certificate(certificate);
  if (!is_listed && !needs_no_list) return std::nullopt;
  return highest_role_of(certificate, options);
}

std::string certified_host(const std::string& address) {
  const std::string host = address.substr(0, address.rfind(':'));
  if (!host.starts_with('[')) return host;
  return host.substr(1, host.find_first_of("%]") - 1);
}

}  // namespace raft
