"""Mutation tests of the examiner in wire/: the solutions of docs/own_network.md pass, and each step
detects a mistake that is inserted into a solution.

A mistake is Python text that must fit into a solution's line. So it uses sys.argv as a global list,
to count events, or to keep something from being freed."""
import subprocess
import sys
import time
import unittest
from unittest import mock

from learn.own_node.solved import PAGE, reports, source_of
from learn.own_node.wire.connection import Connection
from learn.own_node.wire.verdicts import read_rows

PROGRAMS = {"server": "kv_server", "client": "kv_client", "relay": "relay"}
# Pairs of a text in a solution and its faulty replacement, which several mistakes share.
SIGPIPE = "import sys", "import sys, signal; signal.signal(signal.SIGPIPE, signal.SIG_DFL)"
ONE_THREAD = "accept()[0],)).start()", "accept()[0],)).run()"
NAGLE = "TCP_NODELAY, 1", "TCP_NODELAY, 0"  # leaves Nagle's algorithm on
SPINS = "import sys", "import sys, _thread; _thread.start_new_thread(exec, ('while 1: 0', {}))"
# Unlike create_server(), this does not set SO_REUSEADDR.
NO_REUSE = ('socket.create_server(("127.0.0.1", int(sys.argv[1])))',
            'socket.socket(); listener.bind(("127.0.0.1", int(sys.argv[1]))); listener.listen()')
# Texts that several mistakes look for or insert.
READ_LOOP = "while (line"
RESPOND = r'connection.sendall(json.dumps(respond(line)).encode() + b"\n")'
IS_PUT, IS_NO_GET = 'request["op"] == "put"', 'json.loads(request)["op"] != "get"'
CLOSED = 'raise ConnectionError("the server has closed the connection")'
NO_DELAY = "connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)"
HALF_CLOSE = "sink.shutdown(socket.SHUT_WR)"
LOSE_MEMORY = "sys.argv.append(__import__('mmap').mmap(-1, 1 << 20))"
STDIN_LOOP = "for line in sys.stdin.buffer:"


def cut(end, seconds):
    """Returns code that shuts the socket named `end` down after a delay."""
    return f"threading.Timer({seconds}, {end}.shutdown, [socket.SHUT_RDWR]).start()"


def has_fin(end):
    """Returns code that tells whether the socket named `end` has received its peer's FIN."""
    return f"{end}.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 1)[0] == 8"  # CLOSE_WAIT


def lose_slot(step, before, pattern):
    """Returns a mistake that acts like a leak in a table of 256 slots: the program exits when it
    has reached the code `before` about that often."""
    return (step, before, "sys.argv.append(0); len(sys.argv) < 256 or __import__('os')._exit(1); "
            + before, pattern)


# The mistakes of each kind of program. Each has the step that must detect it, a text in the
# solution, that text's replacement, and optionally patterns that the report must match.
MISTAKES = {
    "server": [
        ("listening", '.encode() + b"\\n")', ".encode())"),
        ("listening", '.encode() + b"\\n")', '.encode("utf-16") + b"\\n")', "not UTF-8"),
        ("end_of_stream", "\nwhile True:", "\nif True:"),
        ("framing", "lines.readline(LINE_BYTES_MAX + 1)", "connection.recv(999)"),
        ("partial_read", "lines.readline(", 'connection.makefile("rb").readline('),
        ("partial_read", "connection.sendall(", "connection.setblocking(False); "
         "more = lines.peek(); connection.setblocking(True); more or connection.sendall(", "flush"),
        ("large", '= request["value"]', '= request["value"][:99_999]', "After 99,999 characters"),
        ("bad_request", "json.loads(line)", "json.loads(line.decode().splitlines()[0] or '0')",
         r"(?s)-> [^\n]*a\\u2028b.*ends a line at"),
        ("large", "2 << 20", "1 << 16"),
        ("bad_request", "KeyError, TypeError", "KeyError"),
        ("bad_request", IS_PUT, 'b"put" in line', "only data"),
        ("bad_request", IS_PUT, """b'"put"' in line""", "gives a meaning to some keys"),
        ("bad_request", "json.loads(line)",
         'json.loads(line); request["key"] = request["key"].lower()', "two keys"),
        ("bad_request", '= request["value"]', '= request["value"].strip()', "some values"),
        ("large", IS_PUT, IS_PUT + " and len(values) < 1024", "so many keys"),
        ("concurrency", *ONE_THREAD),
        ("short_write", "connection.sendall(",
         "(lambda data: connection.send(data, socket.MSG_DONTWAIT))("),
        ("slow_reader", "connection.sendall(",
         "with values.setdefault(0, threading.Lock()): connection.sendall("),
        ("half_close", READ_LOOP, f"values[0] = connection.dup()\n        {READ_LOOP}"),
        ("half_close", READ_LOOP,
         f"if lines.peek() and {has_fin('connection')}: return\n        {READ_LOOP}",
         "as soon as it sees the end"),
        ("reset", *SIGPIPE),
        ("backpressure", "connection.sendall(", "values.setdefault(0, []).append("),
        ("endless_line", "LINE_BYTES_MAX + 1", ""),
        ("data_race", 'values[request["key"]] = request["value"]',
         'values["k"] = ""; __import__("time").sleep(0.001); values["k"] = request["value"]'),
        ("descriptor_leak", "with contextlib.suppress(OSError), connection,",
         "values[connection] = 0\n    with contextlib.suppress(OSError),"),
        ("thread_leak", READ_LOOP, f"threading.Timer(999, int).start()\n        {READ_LOOP}"),
        ("thread_leak", '.endswith(b"\\n"):', f'.endswith(b"\\n") or line and {LOSE_MEMORY}:',
         "ended in a line"),
        ("thread_leak", "connection.sendall(json.dumps(respond(line)).encode() + b\"\\n\")",
         "try: connection.sendall(json.dumps(respond(line)).encode() + b\"\\n\")\n"
         f"            except OSError: return {LOSE_MEMORY}",
         "before their responses"),
        ("thread_leak", '= request["value"]', f'= request["value"]; {LOSE_MEMORY}',
         "puts of the same key"),
        lose_slot("thread_leak", 'return {"ok": False, "error": "bad_request"}', "invalid lines"),
        ("idle", NO_DELAY, cut("connection", 5), "from the start of a connection"),
        ("idle", "(line := lines.readline(LINE_BYTES_MAX + 1))",
         "(line := [timer := threading.Timer(5, connection.shutdown, [2]), timer.start(), "
         "lines.readline(LINE_BYTES_MAX + 1), timer.cancel()][2])", "only for a whole line"),
        ("idle", RESPOND, f"connection.settimeout(2); {RESPOND}; connection.settimeout(None)",
         "to read its responses"),
        ("idle", NO_DELAY, "connection.setsockopt(socket.SOL_SOCKET, socket.SO_SNDTIMEO, "
         "__import__('struct').pack('ll', 1, 0))", "to read its responses"),
        ("busy_waiting", *SPINS),
        ("idle", READ_LOOP, f"connection.settimeout(2)\n        {READ_LOOP}"),
        ("nagle", *NAGLE, "even with one write for each response", "two messages in a row"),
        ("restart", *NO_REUSE),
        ("fuzz", "lines.readline(", 'connection.makefile("rb").readline('),
    ],
    "client": [
        ("connecting", "sys.stdout.buffer.write(call(line))", "call(line)"),
        ("connecting", "return response",
         'return b"unknown\\n" if b"unknown" in response else response', "extra fields"),
        ("connecting", "sendall(request)", "sendall(request % ())", "only data"),
        ("partial_read", STDIN_LOOP, "while line := select.select([0], [], []) and "
         "sys.stdin.buffer.readline():", "still in its buffer"),
        ("lost_response", IS_NO_GET, """b'"get"' not in request""", "takes a put for a get"),
        ("retry", IS_NO_GET, """b'"value"' in request""", "Only the field op"),
        ("connecting", "return response", 'if b"not_found" not in response:\n'
         "                return response\n            pause_s = 0.9",
         "(?s)Any response ends a call.*treats not_found as a failure"),
        ("connecting", "write(call(line))", "write(call(line).strip())", "with a newline"),
        ("lost_response", CLOSED, 'return response or b"unknown\\n"',
         '(?s)printed {"ok": without a newline.*cut off'),
        ("lost_response", CLOSED, 'return (response or b"unknown") + b"\\n"',
         "has not sent a whole response"),
        ("keep_alive", "select.select([connection], [], [], 0)[0]", "True"),
        ("partial_read", 'not response.endswith(b"\\n")', "not response"),
        ("large", "sendall", "send"),
        # The same mistake, in a client that writes so slowly that a server could keep up with it.
        ("large", "connection.sendall(request)",
         "for start in range(0, len(request), 1 << 16): sum(range(100_000)); "
         "__import__('os').write(connection.fileno(), request[start:start + (1 << 16)])"),
        ("lost_response", "if may_have_been_sent and", "if False and"),
        ("broken_pipe", *SIGPIPE),
        ("retry", "if may_have_been_sent and", "if True or"),
        ("retry", "connection = None\n\n", 'connection = socket.create_connection(("127.0.0.1", '
         "int(sys.argv[1])))\n\n", "connects when it starts"),
        lose_slot("descriptor_leak", 'return b"unknown\\n"', "lost responses"),
        lose_slot("descriptor_leak", "connection.close()\n                connection = None",
                  "closed connections"),
        ("busy_waiting", "connection.sendall(request)",
         "connection.setblocking(False); rest = request\n"
         "            while rest:\n                try: rest = rest[connection.send(rest):]\n"
         "                except BlockingIOError: pass", "after EAGAIN"),
        ("stale_connection", "select.select([connection], [], [], 0)[0]", "False"),
        ("stale_connection", "return response",
         f"return b'unknown\\n' if {has_fin('connection')} else response", "ignores the response"),
        ("backoff", "0.01", "0"),
        ("backoff", "time.sleep(", "may_have_been_sent and time.sleep("),
        # Short pauses leave many connections in TIME_WAIT, which must not hide that mistake.
        ("backoff", "time.sleep(random.uniform(pause_s / 2, pause_s))",
         "may_have_been_sent and time.sleep(0.06)", "after a refused connect"),
        ("backoff", "    deadline, pause_s = time.monotonic() + int(sys.argv[2]) / 1000, 0.01",
         "    global pause_s\n    deadline = time.monotonic() + int(sys.argv[2]) / 1000\n"
         "    pause_s = globals().get('pause_s', 0.01)"),
        ("timeout", "/ 1000", "/ 10"),
        ("deadline", "connection.settimeout(seconds_left(deadline))\n                if", "if"),
        ("late_response", "        except OSError:",
         '        except socket.timeout:\n            return b"unknown\\n"\n'
         "        except OSError:"),
        ("descriptor_leak", "may_have_been_sent = True",
         "may_have_been_sent = sys.argv.append(connection.dup()) or True"),
        ("nagle", "sendall(request)", 'sendall(request[:-1]); connection.send(b"\\n")'),
        ("busy_waiting", *SPINS),
        ("endless_response", "len(response) > LINE_BYTES_MAX", "False"),
        ("fuzz", "if may_have_been_sent and", "if False and"),
    ],
    "relay": [
        ("forwarding", "back.start()", "pass"),
        ("end_of_stream", "sink.shutdown(socket.SHUT_WR)", "pass"),
        ("byte_stream", "while piece := source.recv(1 << 16)",
         'for piece in source.makefile("rb")'),
        ("byte_stream", "piece := source.recv(1 << 16)",
         '(piece := source.recv(1 << 16)) not in (b"", b"\\xff")', "gives a meaning"),
        ("concurrency", *ONE_THREAD),
        ("short_write", "sink.sendall(piece)", "sink.send(piece, socket.MSG_DONTWAIT)"),
        ("slow_reader", "sink.sendall(",
         "with vars(sys).setdefault('lock', threading.Lock()): sink.sendall("),
        ("half_close", "socket.SHUT_WR", "socket.SHUT_RDWR"),
        ("reset", *SIGPIPE),
        ("backpressure", "sink.sendall(", "len(piece) > 999 or sink.sendall("),
        ("descriptor_leak", "end.shutdown(socket.SHUT_RDWR)", "pass"),
        ("thread_leak", "back.join()", "back.join(); threading.Timer(999, int).start()"),
        ("busy_waiting", *SPINS),
        ("idle", "target.connect(", "target.settimeout(2); target.connect("),
        ("nagle", *NAGLE),
        ("restart", *NO_REUSE),
        ("half_close", "back.join()", "back.join(); client.setsockopt(socket.SOL_SOCKET, "
         "socket.SO_LINGER, __import__('struct').pack('ii', 1, 0))", "SO_LINGER"),
        ("half_close", "target.connect(", f"if {has_fin('client')}: return\n"
         "        target.connect(", "before the connection to the server is ready"),
        ("half_close", "sink.sendall(piece)",
         f"if b'request' in piece and {has_fin('source')}: break\n"
         "            sink.sendall(piece)", "a request"),
        ("idle", "back.start()", "back.start(); " + cut("client", 5), "from the start"),
        ("idle", "back.start()", "client.settimeout(5); target.settimeout(5); back.start()",
         "for each direction"),
        ("idle", HALF_CLOSE, f"{HALF_CLOSE}; {cut('sink', 0.5)}", "after the client's half-close"),
        ("thread_leak", "for end in source, sink:",
         f"{LOSE_MEMORY}\n        for end in source, sink:", "has reset"),
        ("dead_server", "listener = ", 'socket.create_connection(("127.0.0.1", int(sys.argv[2])))'
         ".close()\nlistener = ", "needs the server when it starts"),
        ("dead_server", 'target.connect(("127.0.0.1", int(sys.argv[2])))',
         'if len(sys.argv) > 258 or target.connect_ex(("127.0.0.1", int(sys.argv[2]))):\n'
         "            return sys.argv.append('a lost slot')", "keeps a slot"),
        ("dead_server", "with contextlib.suppress(OSError), client,",
         "sys.argv.append(client)\n    with contextlib.suppress(OSError),"),
        ("fuzz", "socket.SHUT_WR", "socket.SHUT_RDWR"),
        # The same mistake, in a relay that is slow to handle the FIN.
        ("fuzz", HALF_CLOSE, "__import__('time').sleep(0.05); sink.shutdown(socket.SHUT_RDWR)"),
    ],
}


class MistakesTest(unittest.TestCase):
    def test_the_solutions_pass(self):
        for kind, program in PROGRAMS.items():
            self.assertEqual({}, reports(kind, [sys.executable, "-c", source_of(program)]))

    def test_each_step_finds_a_mistake(self):
        for kind, mistakes in MISTAKES.items():
            self.assertEqual({row.name for row in read_rows(PAGE, kind)},
                             {step for step, *_ in mistakes})
            self.expect_found(kind, mistakes)

    def test_a_late_fin_of_the_examiner_hides_no_mistake(self):
        """On a busy machine, the program can run between any two system calls of the examiner."""
        def delayed(method):
            def call(connection):
                time.sleep(0.02)
                method(connection)
            return call
        steps = {"half_close", "stale_connection"}
        with mock.patch.multiple(Connection, half_close=delayed(Connection.half_close),
                                 close=delayed(Connection.close)):
            for kind, mistakes in MISTAKES.items():
                chosen = [(step, *rest) for step, *rest in mistakes if step in steps]
                self.expect_found(kind, chosen)

    def test_the_largest_send_buffer_hides_no_mistake(self):
        """Linux sizes send buffers by the reordering that it expects: at most 300 segments."""
        launcher = ["unshare", "--map-root-user", "--net", "sh", "-ec",
                    'ip link set lo up; echo 300 >/proc/sys/net/ipv4/tcp_reordering; "$@"', "-"]
        if subprocess.run([*launcher, "true"], check=False).returncode:
            self.skipTest("this needs user and network namespaces, and the package iproute2")
        subprocess.run([*launcher, sys.executable, "-B", "-m", "learn.own_node.wire_mistakes_test",
                        "MistakesTest.full_buffers"], check=True)

    def full_buffers(self):
        """The test above runs this in its namespace."""
        steps = {"large", "broken_pipe", "busy_waiting"}
        mistakes = [(step, *rest) for step, *rest in MISTAKES["client"] if step in steps]
        self.assertEqual(steps, {step for step, *_ in mistakes})
        self.expect_found("client", mistakes)

    def expect_found(self, kind, mistakes):
        source = source_of(PROGRAMS[kind])
        for step, correct, wrong, *patterns in mistakes:
            with self.subTest(kind, step=step, wrong=wrong):
                self.assertEqual(source.count(correct), 1)
                command = [sys.executable, "-c", source.replace(correct, wrong)]
                report = reports(kind, command, step).get(step, "It passes.")
                self.assertIn(f"Perhaps your {kind} ", report)
                for pattern in patterns:
                    self.assertRegex(report, pattern)
                self.assertNotRegex(report, "SyntaxError|IndentationError|NameError")


if __name__ == "__main__":
    unittest.main(warnings="ignore")
