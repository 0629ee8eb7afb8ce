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

// Also tells the kernel. It may have passed, never come, or come just after a
// pause of draw_pause() ends.
Deadline draw_deadline();

Time draw_pause();
std::size_t draw_size();

// Text, or any bytes but the newline.
std::string draw_bytes(std::size_t size);

// The bytes of a sockaddr_in or a sockaddr_in6.
std::string draw_address();

// The peer reads now and then, or never. Returns when it reads last.
Time draw_reader(Socket& socket);

// The peer sends `bytes` in pieces. Returns when the last one arrives.
Time draw_arrivals(Socket& socket, const std::string& bytes);

// What follows `after`: silence or an error; for a receiver also a FIN.
void draw_end_of_sending(Socket& socket, Time after);
void draw_end_of_receiving(Socket& socket, Time after);

void draw_signals();

// Now and then, a second thread runs `job` at one of the function's system
// calls. It gets a socket of its own, on which it never has to wait.
void draw_second_thread(const std::function<void(int descriptor)>& job);

}  // namespace raft::simulated
