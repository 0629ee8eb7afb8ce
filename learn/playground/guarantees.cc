// Combines the playground's three checkers of Raft's guarantees into one Judge:
// see guarantees.h.
#include "learn/playground/guarantees.h"

#include "learn/playground/client_guarantees.h"
#include "learn/playground/log_guarantees.h"
#include "learn/playground/progress_guarantees.h"

namespace raft::playground {
namespace {

class Guarantees : public Judge {
 public:
  Verdict verdict_after(const Action& action, const Report& report) override {
    if (action.verb == Verb::kCluster) *this = {};
    if (breach_.empty()) breach_ = logs_.breach_in(action, report.cluster);
    if (breach_.empty()) breach_ = clients_.breach_in(action, before_, report);
    if (breach_.empty()) breach_ = progress_.breach_in(action, before_, report);
    before_ = report.cluster;
    return {breach_.empty() ? Standing::kOpen : Standing::kLost, breach_};
  }

 private:
  LogGuarantees logs_;
  ClientGuarantees clients_;
  ProgressGuarantees progress_;
  ClusterView before_;  // the cluster after the previous command
  std::string breach_;  // describes the first violation; empty if there is none
};

}  // namespace

std::unique_ptr<Judge> guarantees() {
  return std::make_unique<Guarantees>();
}

}  // namespace raft::playground
