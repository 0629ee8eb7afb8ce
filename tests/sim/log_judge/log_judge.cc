#include "tests/sim/log_judge/log_judge.h"

#include <algorithm>
#include <cctype>

#include "common/observer/decision_recorder.h"
#include "tests/sim/log_judge/log_truth_calls.h"
#include "tests/sim/run/sim.h"

namespace raft {
namespace {

// Replaces each number, and each text in quotes, by #.
std::string form_of(const std::string& sentence) {
  std::string form;
  bool is_quoted = false;
  for (const char letter : sentence) {
    if (letter == '"') is_quoted = !is_quoted;
    const bool varies = is_quoted || letter == '"' ||
                        std::isdigit(static_cast<unsigned char>(letter));
    if (!varies) form += letter;
    if (varies && !form.ends_with('#')) form += '#';
  }
  return form;
}

bool tells(const std::string& sentence, const TrueDecision& decision) {
  if (sentence == decision.action)
    return decision.exemption != Exemption::kNone;
  const std::string beginning = decision.action + ": ";
  return sentence.starts_with(beginning) &&
         decision.reasons.contains(sentence.substr(beginning.size()));
}

// Judges one process of a server, from its start to its crash.
class ProcessJudge {
 public:
  ProcessJudge(NodeId id,
               Replica& replica,
               const LogForger& forger,
               LogVerdict& verdict)
      : id_(id),
        replica_(replica),
        truth_(replica),
        debug_log_(id, "data", /*is_debugging=*/true),
        default_log_(id, "data", /*is_debugging=*/false),
        forger_(forger),
        verdict_(verdict) {
    replica.set_observer(recorder_);
  }

  void begin_iteration() { tell_calls_of(replica_, truth_); }

  void judge_iteration(TimePoint now) {
    stop_telling_calls();
    may_hold_back_ =
        truth_.leaderless_terms_max() > DecisionLog::kElectionsLoggedMax;
    const Decisions decisions = recorder_.take_decisions();
    auto debug_lines = debug_log_.lines_for(decisions, now);
    auto default_lines = default_log_.lines_for(decisions, now);
    if (forger_) {
      forger_(debug_lines, /*is_debugging=*/true);
      forger_(default_lines, /*is_debugging=*/false);
    }
    judge_debug_level(debug_lines, now);
    judge_default_level(default_lines);
  }

 private:
  // A true sentence that the default level has not logged.
  struct Unlogged {
    std::string sentence = {};
    TrueDecision decision = {};
  };

  void judge_debug_level(const std::vector<DecisionLog::Line>& lines,
                         TimePoint now) {
    std::vector<TrueDecision> untold = truth_.take_decisions();
    for (const DecisionLog::Line& line : lines) {
      if (is_true_notice(line.text)) continue;
      const auto told = std::ranges::find_if(untold, [&](const auto& decision) {
        return tells(line.text, decision);
      });
      if (told == untold.end()) {
        verdict_.faults.push_back("false: " + line.text);
        continue;
      }
      ++verdict_.true_forms[form_of(line.text)];
      const bool is_only_for_debugging =
          told->kind == TrueDecision::kWrite ||
          told->kind == TrueDecision::kAddressCheck;
      if (!is_only_for_debugging) expect(line.text, *told, now);
      untold.erase(told);
    }
    for (const TrueDecision& decision : untold) {
      if (decision.kind == TrueDecision::kOptional) continue;
      std::string fault = "missing: " + decision.action;
      for (const std::string& reason : decision.reasons)
        fault += " | " + reason;
      verdict_.faults.push_back(fault);
    }
  }

  // The default level may log this sentence, and must unless it is a repeat.
  void expect(const std::string& sentence,
              const TrueDecision& decision,
              TimePoint now) {
    allowed_.insert(sentence);
    const auto made = last_made_.find(decision.action);
    const bool is_repeat = decision.kind == TrueDecision::kElection &&
                           made != last_made_.end() &&
                           now - made->second <= DecisionLog::kRepeatTime;
    last_made_[decision.action] = now;
    if (!is_repeat) unlogged_.push_back({sentence, decision});
  }

  void judge_default_level(const std::vector<DecisionLog::Line>& lines) {
    for (const DecisionLog::Line& line : lines) {
      if (is_true_notice(line.text)) {
        ++verdict_.true_forms[form_of(line.text)];
        has_given_notice_ = true;
      } else if (allowed_.extract(line.text).empty()) {
        verdict_.faults.push_back("false at the default level: " + line.text);
      }
      std::erase_if(unlogged_,
                    [&](const auto& one) { return one.sentence == line.text; });
    }
    std::erase_if(unlogged_, [this](const Unlogged& one) {
      if (may_be_held_back(one.decision)) return false;
      verdict_.faults.push_back("missing at the default level: " +
                                one.sentence);
      return true;
    });
  }

  // The notice is the line that says that elections are held back.
  bool is_true_notice(const std::string& sentence) const {
    return may_hold_back_ &&
           sentence.starts_with(
               node_name(id_) +
               " has heard of no winner in 3 elections in a row");
  }

  bool may_be_held_back(const TrueDecision& decision) const {
    return has_given_notice_ && decision.kind == TrueDecision::kElection &&
           decision.leaderless_terms > DecisionLog::kElectionsLoggedMax &&
           !truth_.knew_leader_of(decision.term);
  }

  const NodeId id_;
  const Replica& replica_;
  LogTruth truth_;
  DecisionRecorder recorder_{/*records_writes=*/true};
  DecisionLog debug_log_;
  DecisionLog default_log_;
  const LogForger& forger_;
  LogVerdict& verdict_;

  std::multiset<std::string> allowed_;  // at the default level, each once
  std::vector<Unlogged> unlogged_;
  std::map<std::string, TimePoint> last_made_;  // by the decision's action
  bool may_hold_back_ = false;  // at some moment of this iteration
  bool has_given_notice_ = false;
};

class RunJudge final : public SimWitness {
 public:
  RunJudge(const Sim& sim, const LogForger& forger, LogVerdict& verdict)
      : sim_(sim), forger_(forger), verdict_(verdict) {}
  ~RunJudge() override { stop_telling_calls(); }

  void on_start(const SimServer& server, Replica& replica) override {
    processes_.erase(&server);
    processes_.try_emplace(&server, server.id(), replica, forger_, verdict_);
  }

  void before_run(const SimServer& server) override {
    processes_.at(&server).begin_iteration();
  }

  void after_run(const SimServer& server) override {
    const TimePoint now(std::chrono::microseconds(sim_.now()));
    processes_.at(&server).judge_iteration(now);
  }

 private:
  const Sim& sim_;
  const LogForger& forger_;
  LogVerdict& verdict_;
  // Not by node id, because a server's copy has the same one.
  std::map<const SimServer*, ProcessJudge> processes_;
};

}  // namespace

LogVerdict judge_logs(SimOptions options,
                      std::uint64_t seeds,
                      const LogForger& forger) {
  // A correct variant may need more nodes than a majority.
  options.without.insert(Fault::kMinorityDown);
  LogVerdict verdict;
  for (; seeds > 0 && verdict.faults.empty(); --seeds, ++options.seed) {
    Sim sim(options);
    RunJudge judge(sim, forger, verdict);
    sim.let_watch(judge);
    try {
      sim.run();
    } catch (const Violation& violation) {
      verdict.faults.push_back("the run ends early: " + violation.property);
    }
    for (std::string& fault : verdict.faults) {
      fault = "seed " + std::to_string(options.seed) + ": " + fault;
    }
  }
  return verdict;
}

LogVerdict judge_replica(Replica& replica,
                         const std::function<void()>& drive,
                         const LogForger& forger) {
  LogVerdict verdict;
  ProcessJudge judge(replica.node().options_.id, replica, forger, verdict);
  judge.begin_iteration();
  drive();
  judge.judge_iteration(TimePoint());
  return verdict;
}

}  // namespace raft
