"""The exercises of the detours: functions of common/net, with their tests.

The simulated kernel of tests/kernel judges first. The tests of tests/net follow on real
sockets, and are the only judge of an answer that uses a call which the model lacks.

The fields are those of exercises.bzl, where `paper` names a manual page or an RFC, a comment
in `start` describes the calls that the function needs, and:

  detour   the page that teaches the exercise
  servers  the stages whose server calls the functions: `./practice play` puts the
           learner's into these

course.py reads this table too, so it holds literals only.
"""

DETOURS = [
    # The byte stream.
    dict(
        id = "0.3", title = "Detour: short writes",
        task = "Get all of `data` to the peer: the starter works on its author's laptop, but not on a real network.",
        rules = [
            "Success means that the kernel has taken every byte, once and in order.",
            "A peer may read slowly, or stop. Wait for it without using the processor, and fail with `ETIMEDOUT` at the deadline.",
            "A broken connection is a failure that names its cause. It must not end the process, which serves other peers.",
            "The socket belongs to the caller, so it stays open and non-blocking.",
        ],
        paper = "send(2)", detour = "docs/detour_stream.md", servers = [2, 3, 4, 5, 6, 7, 8],
        file = "tcp.cc", home = "common/net/socket/tcp.cc",
        functions = ["Result<void> send_all(int socket, std::string_view data, Deadline deadline)"],
        start = ["""\
  // send() returns a count of bytes, or -1 with the reason in errno. The socket
  // is non-blocking, so where send() would have to wait, the reason is EAGAIN.
  // Its last argument takes flags: MSG_NOSIGNAL forbids the signal SIGPIPE.
  // wait_for(socket, POLLOUT, deadline) sleeps until the kernel has room, and
  // returns false at the deadline. data.remove_prefix(n) drops n bytes.
  const ssize_t sent = ::send(socket, data.data(), data.size(), 0);
  if (sent < 0) return failure_of(errno);
  return {};  // success
"""],
        tests = {
            "send_trial_test.sending_keeps_the_rules_in_a_thousand_simulated_worlds": "The rules hold in a thousand simulated worlds.",
            "stream_test.a_small_message_is_sent_at_once": "A small message is sent at once.",
            "stream_test.a_large_message_arrives_whole_and_once": "A large message arrives whole, and only once.",
            "stream_test.a_peer_that_never_reads_is_given_up_at_the_deadline": "A peer that never reads is given up at the deadline.",
            "stream_test.a_peer_that_has_gone_is_a_failure_and_ends_no_process": "A peer that has gone causes a failure, and the process survives.",
        },
        about = 3,
        without = "A follower gets the start of a large entry, and never the rest.",
        stay_true = {
            2: "A follower on an idle link gets only half of each heartbeat.",
            5: "A follower hangs up, and the leader's process is killed.",
        },
        hint = "You give `send()` a megabyte, and it returns 65,536. Who sends the rest, and what if no byte fits?",
        plan = [
            "Loop until no data is left.",
            "Call `send()` with `MSG_NOSIGNAL`. If it returns a count, drop that many bytes from the front of `data`.",
            "If it fails with `EAGAIN`, sleep in `wait_for()`. If that returns false, fail with `ETIMEDOUT`.",
            "If it fails otherwise, return that error.",
        ],
        wrong = [
            ["send() may take only a part", "data.remove_prefix(static_cast<std::size_t>(sent));", "return {};"],
            ["a full buffer is not an error", "errno != EAGAIN", "true"],
            ["a waiting thread must sleep", "!wait_for(socket, POLLOUT, deadline)", "Clock::now() >= deadline"],
            ["a closed connection must not end the process", "MSG_NOSIGNAL", "0"],
        ],
        right = [["wait first, then send", "    // Without this flag", "    if (!wait_for(socket, POLLOUT, deadline)) return failure_of(ETIMEDOUT);\n    // Without this flag"]],
        is_drawn = False,
        equal = [["send() takes at least a byte", "sent >= 0", "sent > 0"]],
    ),
    dict(
        id = "0.4", title = "Detour: framing by lines",
        task = "Return the peer's next line: the starter believes that the bytes arrive one line at a time.",
        rules = [
            "Each line is returned once, as soon as it has arrived. It is all that stands before its `\\n`: any bytes, or none.",
            "Bytes without a `\\n` are no line: if the stream ends there, the call fails.",
            "An error of the stream reaches the caller unchanged. After a timeout, the next call goes on where this one stopped.",
            "The peer must not decide how much memory you need: more than `kLongestLineBytes` without a `\\n` are a failure.",
        ],
        paper = "recv(2)", detour = "docs/detour_stream.md", servers = [2, 3, 4],
        file = "line_connection.cc", home = "common/net/lines/line_connection.cc",
        functions = ["Result<std::string> LineConnection::receive(Deadline deadline)"],
        start = ["""\
  // input_ is a string that lives as long as the connection. stream_->receive()
  // waits for bytes, appends them, and returns their count: 0 at the end of the
  // stream. failure("why") makes an error of your own.
  const auto size = stream_->receive(input_, deadline);
  if (!size) return tl::make_unexpected(size.error());
  std::string line = input_.substr(0, input_.find('\\n'));
  input_.clear();
  return line;
"""],
        tests = {
            "line_trial_test.framing_keeps_the_rules_in_a_thousand_simulated_worlds": "The rules hold in a thousand simulated worlds.",
            "stream_test.a_line_that_arrives_in_pieces_is_one_line": "A line that arrives in pieces is one line.",
            "stream_test.lines_that_arrive_together_are_returned_one_by_one": "Lines that arrive together are returned one by one.",
            "stream_test.half_a_line_is_no_line": "Half a line, and then the end of the stream, is a failure.",
            "stream_test.a_line_that_is_late_is_given_up_at_the_deadline": "A line that is late is given up at the deadline.",
            "stream_test.a_line_has_a_limit": "A line without an end is refused at the limit.",
        },
        about = 3,
        without = "Two responses arrive together, and the client waits in vain for the second.",
        stay_true = {
            2: "A response arrives in two pieces, and the client takes it for two responses.",
            4: "The server dies within a response, and the client takes the half for the whole.",
        },
        hint = "One `receive()` brings two and a half lines, and you return the first. Where does the next call find the second, and does it need the network for that?",
        plan = [
            "In a loop, first search `input_` for a newline.",
            "If there is one, remove the line and its newline from `input_`, and return the line.",
            "If there is none and `input_` is longer than `kLongestLineBytes`, fail.",
            "Otherwise receive more. Pass an error on, and fail at the end of the stream.",
        ],
        wrong = [
            ["the bytes behind a newline begin the next line", "input_.erase(0, end + 1);", "input_.clear();"],
            ["one recv() may bring half a line", "    if (*size == 0) return", "    if (*size > 0 && input_.find('\\n') == std::string::npos) return std::exchange(input_, {});\n    if (*size == 0) return"],
            ["only a newline ends a line", "return failure(\"the server closed the connection\");", "return input_;"],
            ["the peer must not decide how much memory is needed", "input_.size() > kLongestLineBytes", "false"],
            ["a line may be as long as the limit", "size() > k", "size() >= k"],
        ],
        right = [["search all of the buffer each time", "  while (input_.find('\\n') == std::string::npos) {\n    if (input_.size() > kLongestLineBytes) return failure(\"too long\");\n    const auto size = stream_->receive(input_, deadline);\n    if (!size) return failure(size.error().message);\n    if (*size == 0) return failure(\"closed\");\n  }\n  const std::string line = input_.substr(0, input_.find('\\n'));\n  input_ = input_.substr(line.size() + 1);\n  return line;\n"]],
        is_drawn = False,
        equal = [["speed", "searched = input_.size();", ";"]],
    ),

    # Silence.
    dict(
        id = "1.3", title = "Detour: wait, but not forever",
        task = "Wait for a peer that may stay silent forever: each starter is right only on a good day.",
        rules = [
            "`wait_for()` sleeps. It returns true as soon as the socket is ready or its connection has ended, and false at the deadline. A distant one, such as `Deadline::max()`, lets it wait for weeks.",
            "`receive_some()` waits for bytes, appends them to `input`, and returns their count, or 0 at the end of the stream. At the deadline it fails with `ETIMEDOUT`.",
            "No error of the connection is lost, although the kernel reports each one only once. A signal that interrupts a call is no error, and no timeout.",
            "Several threads call both functions at once. A socket belongs to its caller, and no descriptor leaks.",
        ],
        paper = "poll(2), recv(2)", detour = "docs/detour_silence.md", servers = [2, 3, 4, 5, 6, 7, 8],
        file = "tcp.cc", home = "common/net/socket/tcp.cc",
        functions = [
            "bool wait_for(int socket, short events, Deadline deadline)",
            "Result<std::size_t> receive_some(int socket, std::string& input, Deadline deadline)",
        ],
        start = ["""\
  // poll() sleeps for at most so many ms. It returns the number of sockets that
  // are ready, or -1 with the reason in errno. microseconds_until() is 0 from
  // the deadline on, and has 64 bits.
  pollfd wanted = {.fd = socket, .events = events, .revents = 0};
  const std::int64_t ms = microseconds_until(deadline) / 1000 + 1;
  return ::poll(&wanted, 1, static_cast<int>(ms)) > 0;
""", """\
  // recv() returns a count of bytes, or -1 with the reason in errno. The socket
  // is non-blocking. Bytes to read are the event POLLIN.
  char chunk[64 * 1024];
  const ssize_t size = ::recv(socket, chunk, sizeof chunk, 0);
  if (size <= 0) return failure_of(errno);
  input.append(chunk, static_cast<std::size_t>(size));
  return static_cast<std::size_t>(size);
"""],
        tests = {
            "wait_trial_test.waiting_keeps_the_rules_in_a_thousand_simulated_worlds": "`wait_for()` keeps the rules in a thousand simulated worlds.",
            "wait_trial_test.receiving_keeps_the_rules_in_a_thousand_simulated_worlds": "`receive_some()`, with your `wait_for()`, keeps the rules in a thousand simulated worlds.",
            "silence_test.a_wait_sleeps_until_the_socket_is_ready": "A wait sleeps until the socket is ready.",
            "silence_test.a_socket_with_room_is_ready_for_sending": "A socket with room is ready for sending.",
            "silence_test.a_receiver_sleeps_until_bytes_arrive": "A receiver sleeps until bytes arrive.",
            "silence_test.bytes_are_appended_and_the_end_of_the_stream_is_zero": "Bytes are appended, and the end of the stream counts as 0 bytes.",
            "silence_test.a_reset_is_not_the_end_of_the_stream": "A reset is a failure, and not the end of the stream.",
            "silence_test.a_silent_peer_is_given_up_at_the_deadline": "A silent peer is given up at the deadline, and `input` stays as it was.",
            "silence_test.a_signal_does_not_end_a_wait": "A wait that is disturbed does not end early.",
            "silence_test.signals_do_not_move_a_deadline": "A wait that is disturbed again and again does not end late.",
        },
        about = 9,
        without = "A signal reaches the leader, and its call to a healthy follower times out at once.",
        stay_true = {
            8: "A follower falls silent, and the leader's call to it goes on past its deadline.",
            7: "A follower resets its connection, and the leader takes that for an orderly end.",
        },
        hint = "`poll()` can return although the socket is not ready and the deadline has not come. What happened, and how much time is left then?",
        plan = [
            "`wait_for()`: loop while time is left, and compute that time again in each round: a signal ends `poll()` early.",
            "Limit the milliseconds to `INT_MAX`. A result above 0 means ready.",
            "`receive_some()`: if `recv()` returns 0 or more, append that many bytes, and return the count.",
            "At `EAGAIN`, wait for `POLLIN` and try again. Any other error is a failure.",
        ],
        wrong = [
            ["a signal is not a timeout", "if (::poll(&wanted, 1, static_cast<int>(ms)) > 0) return true;", "return ::poll(&wanted, 1, static_cast<int>(ms)) > 0;"],
            ["a dead peer sends nothing, not even a FIN", "wait_for(socket, POLLIN, deadline)", "wait_for(socket, POLLIN, Deadline::max())"],
            ["after a signal only the rest of the time is left", "if (::poll(&wanted, 1, static_cast<int>(ms)) > 0) return true;", "int count = 0;\n    while ((count = ::poll(&wanted, 1, static_cast<int>(ms))) < 0) {}\n    return count > 0;"],
            ["0 is the end of the stream", "size >= 0", "size > 0"],
            ["all threads would share a static buffer", "  char chunk[", "  static char chunk["],
        ],
        right = [["wait first, then receive", "    const ssize_t size =", "    if (!wait_for(socket, POLLIN, deadline)) return failure_of(ETIMEDOUT);\n    const ssize_t size ="]],
        is_drawn = False,
        equal = [["the same", " .revents = 0", "", "left_us / 1000 + 1, INT_MAX", "INT_MAX, left_us / 1000 + 1"], ["it spins for a millisecond at most", "1000 + 1", "1000"]],
    ),
    dict(
        id = "1.4", title = "Detour: connect, with a deadline",
        task = "Connect by the deadline: the starter was written for a blocking socket, and this one is non-blocking.",
        rules = [
            "Success means that the connection is established. The caller relies on that to know whether a put may have been sent.",
            "A failure names its real cause, as soon as the kernel knows it. That may be at once, or after a round trip.",
            "If the peer stays silent, sleep until the deadline, and fail with `ETIMEDOUT`.",
            "The socket belongs to the caller, so it stays open and non-blocking, also after a failure.",
        ],
        paper = "connect(2)", detour = "docs/detour_silence.md", servers = [2, 3, 4, 5, 6, 7, 8],
        file = "tcp.cc", home = "common/net/socket/tcp.cc",
        functions = ["Result<void> connect_to(int socket, const sockaddr* address, socklen_t size, Deadline deadline)"],
        start = ["""\
  // connect() returns 0, or -1 with the reason in errno. wait_for(socket,
  // POLLOUT, deadline) sleeps until a send() would not have to wait, and
  // returns false at the deadline. A socket's options are ints, read like this:
  //
  //   socklen_t bytes = sizeof value;
  //   ::getsockopt(socket, SOL_SOCKET, option, &value, &bytes);
  //
  // SO_SNDBUF is the size of its buffer, and SO_ERROR its pending errno, or 0.
  if (::connect(socket, address, size) != 0) return failure_of(errno);
  return {};  // success
"""],
        tests = {
            "connect_trial_test.connecting_keeps_the_rules_in_a_thousand_simulated_worlds": "The rules hold in a thousand simulated worlds.",
            "silence_test.a_server_that_listens_is_reached": "A server that listens is reached.",
            "silence_test.a_refused_connection_is_a_failure": "A refused connection is a failure that says so.",
            "silence_test.a_handshake_without_a_response_is_given_up_at_the_deadline": "A handshake without a response is given up at the deadline.",
            "silence_test.an_immediate_error_of_connect_is_a_failure": "An error before the handshake is a failure that says so.",
        },
        about = 3,
        without = "The server is down, and the client believes that it has connected.",
        stay_true = {
            2: "The server is up, and the client believes that it was refused.",
            4: "The server is cut off, and the client waits past its deadline.",
        },
        hint = "A socket is ready when the next call would not have to wait. Does a call that fails have to wait?",
        plan = [
            "Call `connect()`. Look at `errno` only if it returns -1; anything but `EINPROGRESS` is a failure.",
            "Wait for `POLLOUT`. If the deadline comes first, fail with `ETIMEDOUT`.",
            "The handshake has ended, well or badly. Read `SO_ERROR`, and fail with it unless it is 0.",
        ],
        wrong = [
            ["ready does not mean connected", "  if (error != 0) return failure_of(error);\n", ""],
            ["EINPROGRESS is not an error", " && errno != EINPROGRESS", ""],
            ["no error yet does not mean connected", "if (!wait_for(socket, POLLOUT, deadline)) return failure_of(ETIMEDOUT);", "wait_for(socket, POLLOUT, deadline);"],
        ],
        right = [["a second connect() tells the result", "  if (::connect(socket, address, size) == 0) return {};\n  if (errno != EINPROGRESS) return failure_of(errno);\n  if (!wait_for(socket, POLLOUT, deadline)) return failure_of(ETIMEDOUT);\n  if (::connect(socket, address, size) == 0 || errno == EISCONN) return {};\n  return failure_of(errno);\n"]],
        is_drawn = False,
    ),
    dict(
        id = "1.5", title = "Detour: a port after a crash",
        task = "Give a server its port, also after a crash: the starter's author has tried, and found two ways to get it wrong.",
        rules = [
            "A server that restarts gets its port at once, although connections of the dead process linger there.",
            "A second server does not get the port of one that runs: each would see some of the clients.",
            "Return 0, or the `errno` of `bind()`. The socket belongs to the caller, who decides when it listens or closes.",
        ],
        paper = "bind(2), socket(7)", detour = "docs/detour_silence.md", servers = [0, 1, 2, 3, 4, 5, 6, 7, 8],
        file = "socket.cc", home = "common/net/socket/socket.cc",
        functions = ["int bind_to(int socket, const sockaddr* address, socklen_t size)"],
        start = ["""\
  // bind() returns 0, or -1 with the reason in errno. `man 7 socket` describes
  // the options, among them SO_KEEPALIVE, SO_LINGER, SO_REUSEADDR and
  // SO_REUSEPORT. The simulated kernel lets you try each.
  if (::bind(socket, address, size) == 0) return 0;
  // The port is taken, so insist.
  const int yes = 1;
  ::setsockopt(socket, SOL_SOCKET, SO_REUSEPORT, &yes, sizeof yes);
  return ::bind(socket, address, size) == 0 ? 0 : errno;
"""],
        tests = {
            "bind_trial_test.binding_keeps_the_rules_in_a_thousand_simulated_worlds": "The rules hold in a thousand simulated worlds.",
            "silence_test.a_bound_socket_has_its_address": "A bound socket has its address.",
            "silence_test.a_server_that_restarts_gets_its_port_back": "A server that restarts gets its port back.",
            "silence_test.two_servers_do_not_share_a_port": "Two servers do not share a port.",
        },
        about = 4,
        without = "A node is started twice, and both processes get clients.",
        stay_true = {
            2: "A node starts on a free port, and no client can reach it.",
            3: "A node crashes while it has clients, and its restart fails.",
        },
        hint = "The lingering connection has the options of the server that crashed. Had that server ever reached `setsockopt()`? And whom else does its option let in?",
        plan = [
            "Set `SO_REUSEADDR`, always, and before `bind()`: the next process needs it on this one's connections. `SO_REUSEPORT` would let two servers share the port.",
            "Call `bind()`. Return 0 if it succeeds, and `errno` only if it fails.",
        ],
        wrong = [
            ["a port has one server", "  return ::bind", "  ::setsockopt(socket, SOL_SOCKET, SO_REUSEPORT, &yes, sizeof yes);\n  return ::bind", "  // Not SO_REUSEPORT, which would let two running servers share the port.\n", ""],
            ["a connection in TIME-WAIT must not keep the port", "  ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);\n", ""],
            ["the option is set before bind()", "  const int yes = 1;\n  const int error = ::bind(socket, address, size) == 0 ? 0 : errno;\n  ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);\n  return error;\n"],
        ],
        right = [["the option's failure is reported", "  int on = 1;\n  if (setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) < 0) return errno;\n  if (bind(socket, address, size) < 0) return errno;\n  return 0;\n"]],
        is_drawn = False,
    ),

    # One thread, many clients.
    dict(
        id = "4.6", title = "Detour: the accept loop",
        task = "Hand the connections that wait at `listening` to `take()`, without ever stalling the event loop.",
        rules = [
            "`take()` owns each new descriptor. That must be non-blocking, and closed in any program that this process starts.",
            "One call empties a short queue, but takes at most 1,024 connections: the open ones need their turn.",
            "An empty queue, a signal and a client that has given up (`ECONNABORTED`) are no failures, and the last two hold up no other client. Other errors of a single connection may be treated alike.",
            "A lack of descriptors or memory is a failure: the caller must pause, or its loop spins.",
        ],
        paper = "accept(2)", detour = "docs/detour_reactor.md", servers = [4, 5, 6, 7, 8],
        file = "accept.cc", home = "common/net/loop/accept.cc",
        functions = ["Result<void> accept_all(int listening, const std::function<void(int)>& take)"],
        start = ["""\
  // accept4() returns a descriptor, or -1 with the reason in errno. Its flags
  // are SOCK_NONBLOCK and SOCK_CLOEXEC. `listening` is non-blocking.
  const int descriptor = ::accept4(listening, nullptr, nullptr, 0);
  if (descriptor < 0) return failure(std::strerror(errno));
  take(descriptor);
  return {};
"""],
        tests = {
            "accept_trial_test.accepting_keeps_the_rules_in_a_thousand_simulated_worlds": "The rules hold in a thousand simulated worlds.",
            "many_clients_test.an_empty_queue_is_not_an_error": "An empty queue is not an error.",
            "many_clients_test.all_waiting_connections_are_accepted": "All of a few waiting connections are accepted.",
            "many_clients_test.an_accepted_socket_is_non_blocking": "An accepted socket is non-blocking.",
            "many_clients_test.new_connections_do_not_starve_the_open_ones": "New connections do not starve the open ones.",
            "many_clients_test.a_process_without_a_free_descriptor_gets_a_failure": "A process without a free descriptor gets a failure.",
        },
        about = 4,
        without = "One client stops reading, and the leader serves no other client.",
        stay_true = {
            2: "A client gives up before it is accepted, and the leader stops accepting.",
            3: "Three clients connect at once, and the leader never serves the third.",
        },
        hint = "Several clients may be waiting. What ends the loop? And an accepted socket starts out blocking, even if the listening one is not.",
        plan = [
            "Loop at most 1,024 times, and call `accept4()` with both flags.",
            "Pass a new descriptor to `take()`, and don't close it.",
            "At `EAGAIN`, return success. After `EINTR`, or if `concerns_one_connection(errno)`, continue.",
            "Any other error is a failure.",
        ],
        wrong = [
            ["the event loop's sockets must not block", "SOCK_NONBLOCK | ", ""],
            ["several connections may wait", "      take(descriptor);\n", "      take(descriptor);\n      break;\n"],
            ["the open connections get their turn", "i < kAcceptedAtOnce", "true"],
            ["the caller must learn that no descriptor is left", "errno == EAGAIN", "true"],
        ],
        right = [["fcntl() instead of flags", "#include <fcntl.h>\n  for (int count = 0; count < 64; ++count) {\n    const int socket = ::accept(listening, nullptr, nullptr);\n    if (socket < 0 && errno == EAGAIN) return {};\n    if (socket < 0 && (errno == EINTR || concerns_one_connection(errno))) continue;\n    if (socket < 0) return failure(\"cannot accept\");\n    ::fcntl(socket, F_SETFL, O_NONBLOCK);\n    ::fcntl(socket, F_SETFD, FD_CLOEXEC);\n    take(socket);\n  }\n  return {};\n"]],
        is_drawn = False,
    ),
    dict(
        id = "4.7", title = "Detour: a write buffer, and backpressure",
        task = "Send a client's responses from the event loop, which must neither wait for this client nor spin because of it.",
        rules = [
            "`send_output()` sends what the socket takes now, and each byte goes out once. It returns false only if the connection is broken.",
            "The first `sent_` bytes of `output_` have gone. When all have, both are reset, because the server handles no request while `output_` has bytes.",
            "`wanted_events()` says what level-triggered epoll is to report: all that lets this connection go on, and nothing that would wake the loop in vain.",
            "A client that has half-closed (`has_ended_`) still gets its responses. One that is too far ahead of them (`is_backlogged()`) must not fill the server's memory.",
        ],
        paper = "send(2), epoll(7)", detour = "docs/detour_reactor.md", servers = [4, 5, 6, 7, 8],
        file = "http_server_connection.cc", home = "common/net/http/http_server_connection.cc",
        functions = [
            "bool HttpServerConnection::send_output()",
            "std::uint32_t HttpServerConnection::wanted_events() const",
        ],
        start = ["""\
  // descriptor_ is non-blocking, and the destructor closes it.
  const ssize_t size =
      ::send(descriptor_, output_.data(), output_.size(), MSG_NOSIGNAL);
  output_.clear();
  sent_ = 0;
  return size >= 0;
""", """\
  // The loop asks after each turn. At EPOLLIN it receives, and at EPOLLOUT it
  // calls send_output().
  return EPOLLIN | EPOLLOUT;
"""],
        tests = {
            "output_trial_test.the_write_buffer_keeps_the_rules_in_a_thousand_simulated_worlds": "The rules hold in a thousand simulated worlds.",
            "many_clients_test.a_full_send_buffer_is_not_an_error_and_nobody_waits": "A full send buffer is not an error, and nobody waits.",
            "many_clients_test.large_responses_arrive_whole_and_once": "Large responses arrive whole, and only once.",
            "many_clients_test.a_client_that_has_gone_ends_its_connection_and_no_process": "A client that has gone ends its connection, and the process survives.",
            "many_clients_test.only_a_connection_with_output_waits_for_room": "An idle connection does not wake the loop, and a busy one does.",
            "many_clients_test.a_client_that_does_not_read_is_not_read_from": "A client that does not read is slowed down.",
            "many_clients_test.a_client_that_has_half_closed_is_not_read_from": "A client that has half-closed does not wake the loop in vain.",
        },
        about = 5,
        without = "The leader has only idle clients, and uses a whole processor.",
        stay_true = {
            3: "The leader has a slow client, and sends it some bytes twice.",
            4: "The leader has a client that hangs up, and its process dies.",
        },
        hint = "Epoll reports a socket for as long as it is ready. When is a socket ready for output? And is one ready for input after the client's FIN?",
        plan = [
            "`send_output()`: while `sent_` is less than the size of `output_`, send the rest, and add the count to `sent_`.",
            "If `send()` fails, return true for `EAGAIN` and false for any other error. After the loop, reset both members.",
            "`wanted_events()`: ask for `EPOLLOUT` only while `output_` has bytes.",
            "Ask for `EPOLLIN` unless `has_ended_` or `is_backlogged()`.",
        ],
        wrong = [
            ["a connection without output does not wait for room", "if (!output_.empty()) events", "events"],
            ["a server does not read from a client that does not read", " && !is_backlogged()", ""],
            ["a full send buffer is not an error", "return errno == EAGAIN;", "return false;"],
            ["the event loop must not wait for one client", "if (size < 0) return errno == EAGAIN;", "if (size < 0 && errno == EAGAIN) continue;\n    if (size < 0) return false;"],
            ["a closed connection must not end the process", "MSG_NOSIGNAL", "0"],
            ["the event loop is level-triggered", "return events;", "return events | EPOLLET;"],
        ],
        right = [["erase what is sent", "  while (!output_.empty()) {\n    const ssize_t size = ::send(descriptor_, output_.data(), output_.size(), MSG_NOSIGNAL);\n    if (size < 0) return errno == EAGAIN;\n    output_.erase(0, size);\n  }\n  return true;\n"]],
        is_drawn = False,
        equal = [["send() takes at least a byte", "size < 0", "size <= 0"]],
    ),
    dict(
        id = "4.8", title = "Detour: framing by lengths and chunks",
        task = "Cut request bodies out of the byte stream: each starter trusts the client in a way that a server must not.",
        rules = [
            "`read_data()` moves exactly the `data_bytes_` that were announced into the body, even if that is 0. TCP may cut them anywhere, and the next request may follow at once.",
            "It returns true, and moves on to the next part, only when it has them all. Until then it returns false, and is called again when more has arrived.",
            "`read_chunk_size()` allows a body of up to `body_bytes_max_` bytes, and refuses any size that would exceed that, whatever number a client makes up. The rest of it is right.",
        ],
        paper = "RFC 9112 §6, §7.1", detour = "docs/detour_reactor.md", servers = [4, 5, 6, 7, 8],
        file = "http_request_reader.cc", home = "common/net/http/http_request_reader.cc",
        functions = [
            "bool HttpRequestReader::read_data()",
            "bool HttpRequestReader::read_chunk_size()",
        ],
        start = ["""\
  // rest() is the input that has arrived and is not used yet. Adding to taken_
  // uses it up. data_bytes_ is yours to change.
  request_.body += rest();
  taken_ += rest().size();
  part_ = is_chunked_ ? Part::kDataEnd : Part::kWhole;
  return true;
""", """\
  const auto line = take_chunk_line();
  if (!line) return false;
  const std::string_view digits = trimmed(line->substr(0, line->find(';')));
  const auto size = number_in(digits, 0, SIZE_MAX, 16);
  if (!size || !line->starts_with(digits)) {
    return fail(400, "a chunk's size is not a valid number");
  }
  if (request_.body.size() + *size > body_bytes_max_) return fail_too_large();
  data_bytes_ = *size;
  part_ = *size == 0 ? Part::kTrailers : Part::kData;
  return count_extra(line->size() - digits.size());
"""],
        tests = {
            "many_clients_test.a_body_that_arrives_in_pieces_is_one_body": "A body that arrives in pieces is one body.",
            "many_clients_test.the_bytes_behind_a_body_begin_the_next_request": "The bytes behind a body begin the next request.",
            "many_clients_test.chunks_are_joined_into_one_body": "Chunks are joined into one body.",
            "many_clients_test.a_chunk_size_that_is_not_a_number_is_refused": "A chunk size that is not a number is refused.",
            "many_clients_test.all_chunks_together_have_a_limit": "All chunks together have a limit.",
            "many_clients_test.chunk_extensions_have_a_limit": "Chunk extensions have a limit.",
            "many_clients_test.an_empty_body_needs_no_further_byte": "An empty body needs no further byte.",
            "many_clients_test.a_thousand_valid_requests_yield_their_bodies": "A thousand random valid requests yield their bodies.",
            "many_clients_test.a_thousand_faulty_requests_get_the_status_of_their_fault": "A thousand random faulty requests get the status of their fault.",
        },
        about = 1,
        without = "Small puts work, and a put that needs a second `recv()` is refused as invalid JSON.",
        stay_true = {
            2: "Single puts work, and of two that arrive whole and together the second is lost.",
            4: "Valid puts work, and a put whose chunk size is `-1` is taken for a huge one.",
        },
        hint = "`Content-Length` is 6. What do you do when 2 bytes have arrived, and when 9 have? And what is the largest size that `number_in()` lets through, plus 1?",
        plan = [
            "`read_data()`: take the smaller of `data_bytes_` and the size of `rest()`, even if that is 0.",
            "Append those bytes to the body, add their number to `taken_`, and subtract it from `data_bytes_`. If some are still missing, return false.",
            "`read_chunk_size()`: the sum can overflow. Compare the size with the room that is left in the body.",
        ],
        wrong = [
            ["a body is whole only when all its bytes have arrived", "  if (data_bytes_ > 0) return false;\n", ""],
            ["the bytes behind a body begin the next request", "taken_ += bytes;", "taken_ += waiting_bytes();"],
            ["a chunk size is hexadecimal", "SIZE_MAX, 16", "SIZE_MAX, 10"],
            ["a sum may overflow", "*size > body_bytes_max_ - request_.body.size()", "*size + request_.body.size() > body_bytes_max_"],
            ["the last chunk's extensions count", "  return count_extra(", "  return *size == 0 || count_extra("],
            ["a body may be empty", "  request_.body += rest()", "  if (rest().empty()) return false;\n  request_.body += rest()"],
        ],
        right = [["wait for all of the data", "  if (rest().size() < data_bytes_) return false;\n  request_.body += rest().substr(0, data_bytes_);\n  taken_ += data_bytes_;\n  part_ = is_chunked_ ? Part::kDataEnd : Part::kWhole;\n  return true;\n"]],
        is_drawn = False,
    ),

    # Latency.
    dict(
        id = "5.3", title = "Detour: one request, one send",
        task = "Send a batch of requests without wasting packets: the starter gets the bytes there, but slowly.",
        rules = [
            "All heads and bodies reach `stream_->send()` in one call, in order and unchanged. A body may contain any byte.",
            "The caller's deadline holds, and the stream's failure is the result.",
            "Several threads call this at once, each with its own connection.",
        ],
        paper = "tcp(7)", detour = "docs/detour_latency.md", servers = [5, 6, 7, 8],
        file = "http_connection.cc", home = "common/net/http/http_connection.cc",
        functions = ["Result<void> HttpConnection::send_all(std::span<const HttpRequest> requests, Deadline deadline)"],
        start = ["""\
  for (const HttpRequest& request : requests) {
    std::string head;
    append_head(head, request, host_);
    stream_->send(head, deadline);
    stream_->send(request.body, deadline);
  }
  return {};
"""],
        tests = {
            "request_trial_test.requests_keep_the_rules_in_a_thousand_simulated_worlds": "The rules hold in a thousand simulated worlds.",
            "latency_test.head_and_body_leave_in_one_send": "A request's head and body leave in one send.",
            "latency_test.pipelined_requests_leave_in_one_send": "Pipelined requests leave in one send.",
            "latency_test.a_send_that_fails_is_reported": "A send that fails is reported.",
        },
        about = 2,
        without = "Each RPC costs a second system call and packet, and far more where Nagle's algorithm is on.",
        hint = "`append_head()` adds to the end of a string. Can one string collect all heads and bodies?",
        plan = [
            "Start with one empty string.",
            "For each request, append its head and then its body.",
            "Send the string once, with the caller's deadline, and return the result.",
        ],
        wrong = [["head and body leave together", "    messages += request.body;\n", "    stream_->send(messages, deadline);\n    messages = request.body;\n"], ["a body may contain a zero byte", "+= request.body;", "+= request.body.c_str();"]],
        right = [["a string for each head", "  std::string all;\n  for (const auto& one : requests) {\n    std::string head;\n    append_head(head, one, host_);\n    all += head + one.body;\n  }\n  if (auto sent = stream_->send(all, deadline); !sent) return sent;\n  return {};\n"]],
        is_drawn = False,
    ),
    dict(
        id = "5.4", title = "Detour: keep-alive, and its race",
        task = "Keep connections between calls, without losing a call to one that has silently gone stale.",
        rules = [
            "A server may close an idle connection at any moment, even while a request is on its way. If time is left, that costs no call: Raft's RPCs are idempotent.",
            "A server that is in trouble gets no extra load. After any response, and after a failure that an idle connection can't explain, the caller decides when to try again.",
            "Whatever you send has the caller's deadline. The lines of the starter are right, and apply to the final result.",
        ],
        paper = "RFC 9112 §9.3.1", detour = "docs/detour_latency.md", servers = [5, 6, 7, 8],
        file = "connect_client.cc", home = "common/net/rpc/connect_client.cc",
        functions = ["Result<void> ConnectClient::call(const std::string& method, const google::protobuf::Message& request, google::protobuf::Message& response, Deadline deadline)"],
        start = ["""\
  // exchange() sends the request, and returns the response or an error. It uses
  // the std::optional connection_, or else connects. If the connection breaks,
  // it empties connection_. Clock::now() is the time.
  const HttpRequest http = request_of(method, request);
  auto answer = exchange(http, deadline);
  // The address may belong to another server by now.
  if (answer && answer->status != 200) disconnect();
  return decode(answer, response);
"""],
        tests = {
            "call_trial_test.calls_keep_the_rules_in_a_thousand_simulated_worlds": "The rules hold in a thousand simulated worlds.",
            "latency_test.calls_share_a_connection": "Calls share a connection.",
            "latency_test.a_call_on_a_kept_connection_that_breaks_is_sent_again": "The server closes an idle connection just as a call leaves, and the call succeeds.",
            "latency_test.a_call_on_a_new_connection_that_breaks_fails": "A server that hangs up on a first call gets no second one.",
            "latency_test.a_call_is_sent_again_only_once": "A server that hangs up every time is not flooded.",
            "latency_test.after_an_error_response_the_next_call_connects_again": "After an error response, the next call connects again.",
        },
        about = 4,
        without = "A failing follower drops each new connection, and gets each message twice.",
        stay_true = {
            2: "A healthy follower keeps its connection, and the leader opens one for each message.",
            5: "A failing follower drops each connection, and the leader reconnects in a loop.",
        },
        hint = "Both failures say \"the connection was reset\". What did you know before the call that tells them apart, and do you still know it afterwards?",
        plan = [
            "Before anything else, note whether `connection_` has a value.",
            "If `exchange()` fails, the connection was an old one, and time is left, call it once more with the same deadline.",
            "Go on with the last result, as the starter does.",
        ],
        wrong = [
            ["a new connection that breaks is a real failure", " && was_kept", "", "  const bool was_kept = connection_.has_value();\n", ""],
            ["a kept connection may have been closed meanwhile", "!answer && was_kept &&", "false &&"],
            ["a call is sent again only once", "if (!answer && was_kept", "while (!answer && was_kept"],
            ["a connection is kept", "if (answer && answer->status != 200) disconnect();", "disconnect();"],
            ["a response may be impossible to decode", "return decode(answer, response);", "const auto decoded = decode(answer, response);\n  return answer && answer->status == 200 ? Result<void>() : decoded;"],
            ["both tries share the deadline", "    answer = exchange(http, deadline);", "    answer = exchange(http, deadline_in_ms(1000));"],
        ],
        right = [["a loop of attempts", "  Result<HttpResponse> answer;\n  for (int attempts = connection_ ? 2 : 1; attempts > 0; --attempts) {\n    answer = exchange(request_of(method, request), deadline);\n    if (answer) break;\n  }\n  if (answer && answer->status != 200) disconnect();\n  return decode(answer, response);\n"]],
        is_drawn = False,
        equal = [["after the deadline, exchange() fails by itself", " && Clock::now() < deadline", "", "now() < deadline", "now() <= deadline"], ["a connection that has failed may be dropped", "(answer && answer", "(answer"]],
    ),
]
