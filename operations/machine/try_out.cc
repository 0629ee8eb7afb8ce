#include "operations/machine/try_out.h"

#include <filesystem>
#include <memory>
#include <random>
#include <sstream>
#include <string>

#include "common/logging.h"
#include "operations/machine/json_program.h"
#include "operations/machine/line_program.h"

namespace raft {
namespace {

// How long try_out() waits for a program that does not exit when its stdin is
// closed.
constexpr std::int64_t kEndMs = 2'000;

// A program may log a command that looks like a response, so clients must not
// be able to guess a request id. The first id is well below a million, which
// some programs would print as 1e+06.
std::uint64_t random_first_id() {
  std::random_device random;
  return std::uniform_int_distribution<std::uint64_t>(10'000, 199'999)(random);
}

ProgramKind json_kind(const ServerOptions& options,
                      const Process::Spec& spec,
                      std::int64_t trial_ms) {
  // The node removes a leftover file of this name when it starts.
  const std::string file = std::filesystem::absolute(
      options.data_dir + "/node-" + std::to_string(options.id.value_or(0)) +
      "/program.part");
  const auto start = [spec, file, query_ms = options.request_timeout_ms] {
    return std::make_unique<JsonProgram>(
        std::make_unique<Process>(spec), file, query_ms, random_first_id());
  };
  return {.start = start, .trial_ms = trial_ms};
}

Result<ProgramKind> plain_kind(const ServerOptions& options,
                               const Process::Spec& spec,
                               std::int64_t trial_ms) {
  const auto setup = std::make_shared<LineSetup>(
      LineSetup{.spec = spec,
                .dump_query = options.dump_query,
                .command_ms = options.request_timeout_ms * 4 / 5,
                .trial_ms = trial_ms,
                .on_pipe = spec.manners});
  const bool has_dump = !options.dump_query.empty();
  const auto failed_dump =
      has_dump ? LineProgram::start_witness(*setup) : std::nullopt;
  if (failed_dump) {
    return failure("cannot use --dump-query \"" + options.dump_query +
                   "\": " + failed_dump->why + "; nothing was changed");
  }
  return ProgramKind{
      .start = [setup] { return std::make_unique<LineProgram>(*setup); },
      .is_plain = true,
      .has_dump = has_dump};
}

}  // namespace

Result<ProgramKind> try_out(const ServerOptions& options,
                            Supervision& supervision) {
  Process::Spec spec = {.command = options.state_machine,
                        .supervision = &supervision};
  const TimePoint began = Clock::now();
  std::optional<Process> trial;
  std::expected<Manners, ProgramFailure> manners;
  for (int tries = 0; tries < 2; ++tries) {
    Process::Spec quiet = spec;
    quiet.input = PipedChild::Input::kSmallPipe;
    quiet.keeps_errors = true;
    manners = manners_of(trial.emplace(quiet),
                         [&] { return std::make_unique<Process>(quiet); });
    if (manners || manners.error().cause != ProgramFailure::kOutside) break;
  }
  if (!manners) {
    return failure(
        "cannot use \"" + spec.command + "\": " + manners.error().why +
        " before it had read a line; nothing was changed. It says: " +
        trial->last_errors());
  }
  spec.manners = *manners;
  // Verifying a dump includes starting a process, so its timeout includes the
  // time that the two starts above have taken.
  const std::int64_t trial_ms =
      2 * options.request_timeout_ms +
      (Clock::now() - began) / std::chrono::milliseconds(1);
  if (!manners->shows_waiting) {
    log_warning(
        "this node can't see when the program waits for input. So it accepts a "
        "command at its response, even if the program ends right after that");
  }
  const auto is_json = [&] {
    std::istringstream output(trial->output());
    for (std::string line; std::getline(output, line);) {
      if (is_json_greeting(line)) return true;
    }
    return false;
  };
  // A wrapper such as `docker run -i` reads input before its program has
  // started, so the JSON greeting may still come.
  if (!is_json()) trial->wait_for_end(deadline_in_ms(kEndMs));
  if (is_json()) return json_kind(options, spec, trial_ms);
  trial.reset();
  return plain_kind(options, spec, trial_ms);
}

}  // namespace raft
