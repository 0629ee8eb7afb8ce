#include "common/net/lines/line_connection.h"

#include "common/check.h"

namespace raft {

Result<LineConnection> LineConnection::connect(const std::string& address,
                                               Deadline deadline) {
  auto stream = connect_by_tcp(address, deadline);
  if (!stream) return std::unexpected(stream.error());
  return LineConnection(std::move(*stream));
}

Result<void> LineConnection::send(std::string_view line, Deadline deadline) {
  CHECK(!line.contains('\n'));
  return stream_->send(std::string(line) + '\n', deadline);
}

Result<std::string> LineConnection::receive(Deadline deadline) {
  std::size_t searched = 0;
  while (true) {
    const std::size_t end = input_.find('\n', searched);
    if (end != std::string::npos) {
      std::string line = input_.substr(0, end);
      input_.erase(0, end + 1);
      return line;
    }
    if (input_.size() > kLongestLineBytes) {
      return failure("the server sent a line of more than 8 MiB");
    }
    searched = input_.size();
    const auto size = stream_->receive(input_, deadline);
    if (!size) return std::unexpected(size.error());
    if (*size == 0) return failure("the server closed the connection");
  }
}

}  // namespace raft
