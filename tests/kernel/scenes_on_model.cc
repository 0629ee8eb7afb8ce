// Sets the scenes of scenes.h in the simulated kernel.
#include <cerrno>
#include <sys/socket.h>

#include "tests/kernel/kernel.h"
#include "tests/kernel/scenes.h"

namespace raft::scenes {

using namespace simulated;

namespace {

Socket& begin(Socket::State state) {
  Socket& socket = boot();
  socket.state = state;
  socket.address.assign(reinterpret_cast<const char*>(&place), sizeof place);
  return socket;
}

}  // namespace

int connected(Peer peer) {
  Socket& socket = begin(Socket::kConnected);
  socket.arrived = "abc";
  socket.room = 5000;
  socket.to_send.resize(socket.room);
  socket.has_fin = peer == Peer::kCloses;
  if (peer == Peer::kResets) socket.fail(ECONNRESET);
  return kernel.descriptor;
}

int about_to_connect(bool has_server) {
  Socket& socket = begin(Socket::kIdle);
  socket.on_connect = [&socket, has_server] {
    at(kernel.now + 1, [&socket, has_server] {
      socket.state = Socket::kConnected;
      socket.room = 1;
      if (!has_server) socket.fail(ECONNREFUSED);
    });
  };
  return kernel.descriptor;
}

int listening_with_a_client() {
  begin(Socket::kListening).queue = {0};
  return kernel.descriptor;
}

int second_server(int option_of_first, bool is_first_running) {
  const Socket& second = begin(Socket::kIdle);
  kernel.open[kernel.descriptor + 1] = {
      .state = is_first_running ? Socket::kListening : Socket::kConnected,
      .address = second.address,
      .is_bound = true,
      .options = {{option_of_first, 1}}};
  return kernel.descriptor;
}

}  // namespace raft::scenes

int main() {
  raft::scenes::play_all();
}
