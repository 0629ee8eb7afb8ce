#include "common/server/metrics.h"

#include <ctime>
#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>
#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>
#include <sys/resource.h>
#include <unistd.h>
#include <utility>

#include "common/api/late_reads.h"
#include "common/files/files.h"
#include "common/net/http/refused_connections.h"
#include "common/net/socket/memory_budget.h"

namespace raft {
namespace {

prometheus::Histogram::BucketBoundaries bounds_s() {
  return {0.0001,
          0.00025,
          0.0005,
          0.001,
          0.0025,
          0.005,
          0.01,
          0.025,
          0.05,
          0.1,
          0.25,
          0.5,
          1,
          5};
}

// Of all files of this process.
prometheus::Histogram& sync_durations() {
  static prometheus::Histogram durations(bounds_s());
  return durations;
}

double memory_bytes() {
  double pages = 0;
  double resident_pages = 0;
  std::ifstream("/proc/self/statm") >> pages >> resident_pages;
  return resident_pages * static_cast<double>(sysconf(_SC_PAGESIZE));
}

double open_files() {
  std::error_code error;  // then it has none to tell of
  const std::filesystem::directory_iterator files("/proc/self/fd", error);
  return static_cast<double>(std::distance(begin(files), end(files)));
}

double open_files_max() {
  rlimit limit = {};
  getrlimit(RLIMIT_NOFILE, &limit);
  return static_cast<double>(limit.rlim_cur);
}

}  // namespace

struct Metrics::Impl {
  // The one of that name, the same each time.
  template <typename Builder>
  auto* find(Builder builder,
             const std::string& name,
             const std::string& help,
             const prometheus::Labels& more = {}) {
    return &builder.Name(name).Help(help).Labels(labels).Register(registry).Add(
        more);
  }

  void set(const std::string& name, const std::string& help, double value) {
    if (name.ends_with("_total")) {
      auto* const total = find(prometheus::BuildCounter(), name, help);
      total->Increment(value - total->Value());
    } else {
      find(prometheus::BuildGauge(), name, help)->Set(value);
    }
  }

  // By the names that all programs use for them.
  void set_process_metrics() {
    set("process_resident_memory_bytes", "Memory in use.", memory_bytes());
    set("process_open_fds", "Open files and connections.", open_files());
    set("process_max_fds",
        "The limit on open files and connections.",
        open_files_max());
    set("process_cpu_seconds_total",
        "Processor time.",
        static_cast<double>(std::clock()) / CLOCKS_PER_SEC);
    set("raft_refused_connections_total",
        "Client connections refused at the limit.",
        static_cast<double>(refused_connections));
    set("raft_memory_waits_total",
        "Waits for room in the memory budget.",
        static_cast<double>(memory_shortages.waits));
    set("raft_memory_refusals_total",
        "Requests refused for lack of room in the memory budget.",
        static_cast<double>(memory_shortages.refusals));
    set("raft_memory_cuts_total",
        "Slow clients cut off to make room in the memory budget.",
        static_cast<double>(memory_shortages.cuts));
    set("raft_late_reads_total",
        "Large reads refused after they had waited too long behind others.",
        static_cast<double>(late_reads));
    set("process_start_time_seconds",
        "Since 1970.",
        static_cast<double>(start_time));
  }

  // The syncs of a process have no registry: files know nothing of a server.
  prometheus::MetricFamily sync_metrics() const {
    prometheus::ClientMetric syncs = sync_durations().Collect();
    for (const auto& [name, value] : labels) {
      syncs.label.push_back({name, value});
    }
    return {.name = "raft_disk_sync_duration_seconds",
            .help =
                "Waits for the disk: each sync with its writes, and each "
                "other call that is slow.",
            .type = prometheus::MetricType::Histogram,
            .metric = {syncs}};
  }

  const std::time_t start_time = std::time(nullptr);
  prometheus::Labels labels;
  prometheus::Registry registry;
  prometheus::Family<prometheus::Counter>* requests = nullptr;
  prometheus::Family<prometheus::Histogram>* durations = nullptr;

  // Caches: the library's own look-up by labels is slow.
  std::mutex mutex;
  std::map<std::pair<std::string, int>, prometheus::Counter*> counters;
  std::map<std::string, prometheus::Histogram*> histograms;
};

Metrics::Metrics(const std::string& stage, NodeId node)
    : impl_(std::make_unique<Impl>()) {
  impl_->labels = {{"stage", stage}, {"node", std::to_string(node)}};
  impl_->requests = &prometheus::BuildCounter()
                         .Name("raft_http_requests_total")
                         .Help("Completed client requests.")
                         .Labels(impl_->labels)
                         .Register(impl_->registry);
  impl_->durations =
      &prometheus::BuildHistogram()
           .Name("raft_http_request_duration_seconds")
           .Help("Latency from a complete request to its response.")
           .Labels(impl_->labels)
           .Register(impl_->registry);
  observe_syncs([](double seconds) { sync_durations().Observe(seconds); });
}

Metrics::~Metrics() = default;

void Metrics::count_request(const std::string& method,
                            int status,
                            double seconds) {
  const std::lock_guard lock(impl_->mutex);
  auto& counter = impl_->counters[{method, status}];
  if (counter == nullptr) {
    counter = &impl_->requests->Add(
        {{"method", method}, {"status", std::to_string(status)}});
  }
  counter->Increment();
  auto& histogram = impl_->histograms[method];
  if (histogram == nullptr) {
    histogram = &impl_->durations->Add({{"method", method}}, bounds_s());
  }
  histogram->Observe(seconds);
}

void Metrics::set(const std::string& name,
                  const std::string& help,
                  double value) {
  const std::lock_guard lock(impl_->mutex);
  impl_->set("raft_" + name, help, value);
}

void Metrics::set_version(const std::string& version) {
  const std::lock_guard lock(impl_->mutex);
  impl_
      ->find(prometheus::BuildGauge(),
             "raft_build_info",
             "The version of the program.",
             {{"version", version}})
      ->Set(1);
}

std::string Metrics::text() const {
  const std::lock_guard lock(impl_->mutex);
  impl_->set_process_metrics();
  auto families = impl_->registry.Collect();
  families.push_back(impl_->sync_metrics());
  return prometheus::TextSerializer().Serialize(families);
}

}  // namespace raft
