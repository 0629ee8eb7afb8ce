// Keeps the model honest: scenes.cc makes the same calls on Linux's loopback
// and on the simulated kernel, and both programs must print the same. Only the
// setting of each scene differs: see scenes_on_linux.cc and scenes_on_model.cc.
#pragma once

#include <netinet/in.h>

namespace raft::scenes {

// What the peer does after it has sent "abc".
enum class Peer { kReadsNothing, kCloses, kResets };

// The address of this scene's server.
extern sockaddr_in place;

void play_all();

// Each of these begins a scene, and returns a socket.
int connected(Peer peer);
int about_to_connect(bool has_server);
int listening_with_a_client();

// Begins a scene, and returns a socket that is about to be bound to the port of
// a first server. That server has set `option_of_first` (0 for none), and
// either still runs or has crashed.
int second_server(int option_of_first, bool is_first_running);

}  // namespace raft::scenes
