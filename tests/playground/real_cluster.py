"""Carries out the playground's commands (docs/playground.md) on real servers.

It never waits for their effects; comparison.py does. README.md explains the two timeouts.
"""
import concurrent.futures
import contextlib
import dataclasses
import pathlib
import shutil
import tempfile

from tests.playground.disk import read_disk
from tests.playground.simulation import Row, program_of
from tests.support.servers import Json, Server, write_cluster_file

NODES_MAX = 6

_LONG_TIMEOUT_MS = 60_000  # the longest that a server accepts
_SHORT_TIMEOUT_MS = 1500
_HEARTBEAT_MS = 100  # for stage 3, whose leader waits ten heartbeats for a follower
_CLIENTS_MAX = 64
# Errors that are the result of an executed request, in the playground's words.
_RESULTS = {"not_found": "no such key", "conflict": "conflict"}


@dataclasses.dataclass(frozen=True)
class Client:
    """A client's command, and its response, which may be pending."""

    command: str
    response: concurrent.futures.Future[Json]

    def is_refused_without_quorum(self) -> bool:
        return self.response.done() and self.response.result().get("error") == "unavailable"

    def answer(self) -> str:
        """Returns the outcome so far, in the words of simulation.text_of()."""
        if not self.response.done():
            return "waiting"
        response = self.response.result()
        if response.get("error") in _RESULTS:
            return _RESULTS[response["error"]]
        if response and "error" not in response:
            return str(response.get("value", "ok"))
        is_without_effect = (self.command.startswith("get")
                             or response.get("outcome") == "not_executed")
        return "failed" if is_without_effect else "unknown"


class RealCluster(contextlib.ExitStack):
    """Use it in a `with` block. `timeout_factor` multiplies the short timeouts."""

    def __init__(self, stage: int, timeout_factor: int) -> None:
        super().__init__()
        self.stage = stage
        self._timeout_factor = timeout_factor
        self._directory = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory()))
        self._threads = self.enter_context(concurrent.futures.ThreadPoolExecutor(_CLIENTS_MAX))
        self.servers = {node: Server(stage, node, self._directory)
                        for node in range(1, NODES_MAX + 1)}
        for server in self.servers.values():
            self.callback(server.close)
        self.clients: list[Client] = []
        self.nominees: set[int] = set()  # the nominated nodes that still have the short timeout
        self._founders = 0  # the cluster's initial size
        self._cuts: set[frozenset[int]] = set()
        self._keys: set[str] = set()

    def do(self, command: str, leader: int) -> None:
        """Carries out one command. A request that names no node goes to `leader`."""
        words = command.split()
        nodes = [int(word) for word in words if word.isdigit()]
        match words:
            case ["cluster", _]:
                self._create_cluster(nodes[0])
            case ["kill", *_]:
                self._kill(nodes)
            case ["restart", *_]:
                self._restart(nodes)
            case ["wipe", _]:
                self._kill(nodes)
                shutil.rmtree(self.servers[nodes[0]].data)
                self._restart(nodes)
            case ["nominate", _]:
                self.nominees.add(nodes[0])
                self._start(nodes[0])
            case ["cut", *_]:
                self._set_cuts(self._cuts | self._links_of(nodes))
            case ["heal", *_]:
                self._set_cuts(self._cuts - self._links_of(nodes))
            case ["snapshot", _]:
                self.servers[nodes[0]].http("POST", "/v1/snapshot")
            case ["add" | "remove", *_]:
                self._change_members(command, nodes, self.servers[leader])
            case ["get" | "put" | "delete" | "cas", *_, "at", node]:
                self._use_store(command, words[:-2], self.servers[int(node)])
            case ["get" | "put" | "delete" | "cas", *_]:
                self._use_store(command, words, self.servers[leader])
            case _:
                raise ValueError(f"real servers have no such command: {command}")

    def row(self, node: int) -> Row:
        """Returns a node's state like Step.row(). Before stage 6, it has no term and no vote."""
        server = self.servers[node]
        disk = read_disk(server.data)
        row: Row = {"role": "ended" if server.has_ended() else "down"}
        if self.stage >= 6:
            row |= {"term": disk.term, "vote": disk.vote}
        row |= {"snapshot": disk.snapshot_index, "log": disk.log}
        if not server.is_running() or not (status := server.status()):
            return row
        values = {key: server.stored_value(key) for key in sorted(self._keys)}
        row |= {"role": status["role"], "commit": status["commit_index"],
                "store": {key: value for key, value in values.items() if value is not None}}
        if self.stage >= 8 and (latest := server.http("GET", "/v1/members")):
            old, new = _ids_in(latest["members"]), _ids_in(latest["new_members"])
            row["members"] = old, new
            is_committed = latest["config_index"] <= status["commit_index"]
            if status["role"] == "follower" and node not in old + new and is_committed:
                row["role"] = "outside"
        return row

    # Processes.

    def _create_cluster(self, size: int) -> None:
        self._founders = size
        nodes = list(range(1, size + 1))
        write_cluster_file(self._directory / "cluster.json", "playground",
                           (self.servers[id] for id in nodes))
        self._restart(nodes)

    def _kill(self, nodes: list[int]) -> None:
        for node in nodes:
            self.servers[node].kill()
            self.nominees.discard(node)

    def _restart(self, nodes: list[int]) -> None:
        self._kill(nodes)
        for node in nodes:
            self._start(node)

    def _start(self, node: int) -> None:
        """Starts a node. Its cut links stay cut meanwhile, because their other ends drop too."""
        server = self.servers[node]
        command = [str(program_of(self.stage, "node_server")), "--request-timeout-ms", "3600000",
                   "--cluster", str(self._directory / "cluster.json")]
        if self.stage < 6:
            command += ["--heartbeat-ms", str(_HEARTBEAT_MS * self._timeout_factor)]
        else:
            is_nominee = node in self.nominees
            short_timeout_ms = _SHORT_TIMEOUT_MS * self._timeout_factor
            timeout_ms = short_timeout_ms if is_nominee else _LONG_TIMEOUT_MS
            command += ["--enable-faults", "--election-timeout-ms", f"{timeout_ms}:{timeout_ms}"]
        if node > self._founders:
            command += ["--join", "--client-address", server.member["client"],
                        "--peer-address", server.member["peer"]]
        server.start(command)
        if self._cuts:
            self._send_faults(node)

    # Links.

    def _links_of(self, nodes: list[int]) -> set[frozenset[int]]:
        """Returns all links for no node, a node's links for one, and the link between two."""
        links = {frozenset((node, peer)) for node in self.servers for peer in range(1, node)}
        return {link for link in links if link >= set(nodes)}

    def _set_cuts(self, cuts: set[frozenset[int]]) -> None:
        self._cuts = cuts
        for node, server in self.servers.items():
            if server.is_running():
                self._send_faults(node)

    def _send_faults(self, node: int) -> None:
        peers = [peer for peer in self.servers if frozenset((node, peer)) in self._cuts]
        self.servers[node].http("PUT", "/v1/faults", {"drop_to": peers, "drop_from": peers})

    # Clients.

    def _use_store(self, command: str, words: list[str], server: Server) -> None:
        verb, key, *values = words
        self._keys.add(key)
        # The commands are "put KEY VALUE" and "cas KEY EXPECTED VALUE".
        fields = dict(zip(["value", "expected"], reversed(values)))
        self.clients.append(Client(command, self._threads.submit(server.ask, verb, key, **fields)))

    def _change_members(self, command: str, nodes: list[int], leader: Server) -> None:
        members = set(_ids_in(leader.http("GET", "/v1/members")["members"]))
        if command.startswith("add"):
            self._restart([node for node in nodes if not self.servers[node].data.exists()])
            members |= set(nodes)
        else:
            members -= set(nodes)
        body = {"members": [self.servers[node].member for node in sorted(members)]}
        response = self._threads.submit(leader.http, "PUT", "/v1/members", body)
        self.clients.append(Client(command, response))


def _ids_in(members: list[Json]) -> list[int]:
    return sorted(member["id"] for member in members)
