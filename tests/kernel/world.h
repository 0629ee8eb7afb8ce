// The parts of a world in which a function is tried: peers that are slow, stop
// or go away, signals, and deadlines. Each is drawn, see trial.h.
//
// Not all that the manual allows is drawn. A non-blocking send() or recv()
// never sleeps, so it never gets EINTR, and readiness is never spurious.
#pragma once

#include <functional>
#include <string>

#include "common/deadline.h"
#include "tests/kernel/kernel.h"

namespace raft::simulated {

// Draws a deadline, and stores it in `kernel`. The deadline may have passed,
// never come, or come just after a pause of draw_pause() ends.
Deadline draw_deadline();

Time draw_pause();
std::size_t draw_size();

// Returns `size` bytes of text or of binary data, without a newline.
std::string draw_bytes(std::size_t size);

// The bytes of a sockaddr_in or a sockaddr_in6.
std::string draw_address();

// Lets the peer read now and then, or never. Returns the time of its last read.
Time draw_reader(Socket& socket);

// Lets the peer send `bytes` in pieces. Returns the time at which the last
// piece arrives.
Time draw_arrivals(Socket& socket, const std::string& bytes);

// These draw what happens to the connection after the time `after`: nothing, an
// error or, only for a receiver, a FIN.
void draw_end_of_sending(Socket& socket, Time after);
void draw_end_of_receiving(Socket& socket, Time after);

void draw_signals();

// Now and then, a second thread runs `job` at one of the function's system
// calls. It gets a socket of its own, on which it never has to wait.
void draw_second_thread(const std::function<void(int descriptor)>& job);

}  // namespace raft::simulated
