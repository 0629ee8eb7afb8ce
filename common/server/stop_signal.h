// Lets the signals of signals.h end a program in an orderly way, for its
// main().
//
//   prepare_stop_signal();   // first thing, before any thread
//   Server server(…);
//   wait_for_stop_signal();  // blocks
//   server.stop();
#pragma once

namespace raft {

// The environment variable that tells a node of a local cluster the process id
// of its launcher.
inline constexpr char kLauncherVariable[] = "RAFT_LAUNCHER_PID";

// This one is "1" if the launcher has made a temporary data directory.
inline constexpr char kTemporaryDataVariable[] = "RAFT_TEMPORARY_DATA";

// Blocks these signals in this thread and in all later ones, so that only
// wait_for_stop_signal() gets them. Ignores SIGPIPE and SIGXFSZ: a write to a
// broken connection fails instead, and so does one beyond `ulimit -f`. The node
// of a local cluster also gets SIGINT when its launcher dies.
void prepare_stop_signal();

// Returns when one of the signals has come, also before the call. False if all
// nodes of a local cluster are to stop: its launcher sends SIGINT, as Ctrl-C in
// its terminal does. True if only this process was asked to.
bool wait_for_stop_signal();

}  // namespace raft
