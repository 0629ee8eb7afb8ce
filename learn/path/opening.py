"""The path's first step in a terminal: the learner kills a leader, and sees that the data survives.
Then the learner chooses between chapter 0 and the evening (see table.py).

The cluster is that of the playground (learn/playground), with the course's functions. Its *engine*,
a C++ program, is built while the learner reads the welcome.
"""
from learn.path.steps import Step
from learn.playground import building
from learn.playground.engine import Cluster, Engine, Node, Report
from learn.playground.screen import Screen
from learn.playground.table import Table
from learn.practice import rendering
from learn.practice.builds import Builds
from learn.practice.course import Failure
from learn.practice.progress import Progress
from learn.practice.terminal import Terminal

EVENING = "e"  # the key that chooses the evening
STAGE = "stage6_election"
_POLL_SECONDS = 0.1
_NEW_CLUSTER = "cluster 3 with timers; wait 1s"

_WELCOME = """\
A server that keeps your data may crash at any moment. So you keep copies on several servers. But
then the copies must agree on every write and on the order of the writes, although messages get lost
and servers die halfway. That problem is called *consensus*, and *Raft* is an algorithm that solves
it. etcd, Consul and CockroachDB rely on it.

In Raft, the servers, or *nodes*, elect one of them as their *leader*. The leader appends each write
to a list, its *log*, and copies it to the other nodes, the *followers*. It tells the client "ok"
only when a majority of the nodes has the write. If the leader dies, the others elect a new one.

In this course you build such a system in nine stages, from a single server on. But first see it
work. You get three simulated nodes that run the course's real code. Store a value, kill the leader,
and see whether the value is still there.
"""
_ENTRANCES = f"""\
`Enter` **Chapter 0.** The whole course, from a single server to a cluster that replaces its own
machines. You read, predict, write C++ and test, all in this terminal.

`{EVENING}` **An evening of puzzles** first, about three hours. In a browser, you make a cluster
elect two leaders and lose writes. Here you repair it. Chapter 0 follows.

You miss nothing by starting with chapter 0: the chapters offer each puzzle and exercise of the
evening where they teach its rule. `./practice cluster` brings you back to this choice.
"""


class Opening:
    def __init__(self, terminal: Terminal, progress: Progress, builds: Builds, step: Step) -> None:
        self._terminal = terminal
        self._progress = progress
        self._builds = builds
        self._step = step

    def run(self) -> str:
        """Returns "n" for chapter 0, EVENING, or "q" if the learner quits."""
        key = "n" if self._progress.is_step_done(self._step.id) else self._run_cluster()
        while key != "q":
            self._show("Where do you want to begin?", _ENTRANCES,
                       ["Enter chapter 0", f"{EVENING} the evening", "b back", "q quit"])
            key = self._terminal.wait_for(f"\n{EVENING}nbq")
            if key != "b":
                return "n" if key == "\n" else key
            key = self._run_cluster()
        return key

    def _show(self, title: str, markdown: str, keys: list[str]) -> None:
        terminal = self._terminal
        lines = [line for paragraph in markdown.split("\n\n")
                 for line in [*rendering.wrapped(paragraph, terminal, "  "), ""]]
        terminal.show([terminal.paint("bold", title), "", *lines, *terminal.key_lines(keys)])

    def _run_cluster(self) -> str:
        """Shows the welcome, and then the cluster. Returns "n" to go on, or "q"."""
        terminal, mine = self._terminal, self._progress.mine
        if (key := self._welcome()) != "\n":
            return key
        program = mine.build / "opening" / STAGE / "playground"
        try:
            building.build(self._builds, mine, terminal, [], program)
            terminal.restore()  # The playground reads whole lines, until resume().
            with Engine(program, program.with_name("output.txt")) as engine:
                screen = GuidedScreen(terminal, engine)
                screen.begin(str(self._step))
                key = screen.interact()
                if screen.has_survived:
                    self._progress.mark_step_done(self._step.id)
                return key
        except Failure as failure:  # The learner can continue without the cluster.
            terminal.write("\n".join(["", *terminal.wrap(f"No cluster: {failure}"), "",
                                      "  n next   q quit", ""]))
        finally:
            terminal.resume()
        return terminal.wait_for("nq")

    def _welcome(self) -> str:
        """Shows the welcome while the engine is built. Returns Enter, once that is pressed and the
        build has ended, or else "n" or "q"."""
        terminal = self._terminal
        built = building.prepare(self._builds, STAGE)
        self._builds.put_first([built])
        terminal.has_changed, is_wanted = True, False
        while not (is_wanted and built.done()):
            if terminal.has_changed:
                terminal.has_changed = False
                self._show(str(self._step), _WELCOME,
                           ["Enter starts the cluster", "n skip it", "q quit"])
            when = "It starts when it is built" if is_wanted else "Meanwhile, it is being built"
            terminal.status("" if built.done() else f"  {when}: {self._builds.progress}")
            key = terminal.key(_POLL_SECONDS, "\nnq")
            if key in ("n", "q"):
                return key
            is_wanted = is_wanted or key == "\n"
        return "\n"


class GuidedScreen(Screen):
    """A playground that always suggests the next command, and runs it on Enter. The suggestion
    follows from the cluster's state, so the learner may try anything in between."""

    _exit_words = Screen._exit_words | {"next": "n", "n": "n"}

    def __init__(self, terminal: Terminal, engine: Engine) -> None:
        super().__init__(terminal, engine)
        self.has_survived = False  # The learner has read the value after its leader's death.
        self._store_of_killed: dict[str, str] = {}  # the data of the last leader that has died
        self._suggested = ""
        self._followed = ""  # the suggestion that the last line has run, if any

    def begin(self, title: str) -> None:
        terminal = self._terminal
        self._cluster = self._engine.run(_NEW_CLUSTER)[-1]["cluster"]
        terminal.show([terminal.paint("bold", title), "", *terminal.wrap(
            "Each row is a node. On the right is its data, the store, and before that its log. "
            "The chapters explain the rest, such as terms and no-ops.")])
        self._draw([], self._table_lines())

    def handle_line(self, line: str) -> None:
        line = line or self._suggested
        self._followed = line if line == self._suggested else ""
        reports = self._engine.run(line)
        before = self._cluster
        for report in reports:
            assert before
            self._observe(_leader_of(before), report)
            before = report["cluster"]
        self._show_reports(reports)

    def _observe(self, leader: Node | None, report: Report) -> None:
        """Records what a command has achieved. `leader` is the leader before that command."""
        if not leader:
            return
        if leader["id"] not in _running(report["cluster"]):
            self._store_of_killed = leader["store"]
            return
        self._store_of_killed = self._survivors(leader)
        done = [one["command"].split()[:2] for one in report["answers"] if one["outcome"] == "done"]
        if any(["get", key] in done for key in self._store_of_killed):
            self.has_survived = True
            self._exit_words = self._exit_words | {"": "n"}

    def _survivors(self, leader: Node) -> dict[str, str]:
        """Returns the killed leader's keys and values that this leader has too."""
        return dict(self._store_of_killed.items() & leader["store"].items())

    def _below(self, table: Table) -> list[str]:
        terminal = self._terminal
        if self.has_survived:
            lines = rendering.wrapped(
                "The value has survived its leader. A majority had stored it, and Raft elects only "
                "a node that has every such write.", terminal, "  ✓ ")
            return ["", *(terminal.paint("green", line) for line in lines),
                    "  Enter goes on. Or type help, and try more."]
        reason, self._suggested = self._advice(table.cluster)
        if self._suggested == self._followed:  # It has not helped, as when links are cut.
            reason, self._suggested = "This cluster is stuck. Take a new one.", _NEW_CLUSTER
        return ["", *terminal.wrap(reason), *rendering.wrapped(
            f"Type `{self._suggested}`, or just press Enter. Also: help next quit", terminal, "  ")]

    def _advice(self, cluster: Cluster) -> tuple[str, str]:
        """Returns a sentence about the cluster, and the command that should follow."""
        leader, running = _leader_of(cluster), _running(cluster)
        down = [node["id"] for node in cluster["nodes"] if node["id"] not in running]
        if len(down) >= len(running):
            return "Raft needs a majority of its nodes.", f"restart {down[0]}"
        if not leader:
            return "Nobody leads. Give the nodes time to notice that.", "wait 1s"
        if not leader["store"]:
            return f"Node {leader['id']} leads. Store a value.", "put color blue"
        if not (survivors := self._survivors(leader)):
            return "The value is stored. Now let the leader crash.", f"kill {leader['id']}"
        return f"Node {leader['id']} leads now. Is the value still there?", f"get {min(survivors)}"


def _running(cluster: Cluster) -> list[int]:
    return [node["id"] for node in cluster["nodes"] if node["is_running"]]


def _leader_of(cluster: Cluster) -> Node | None:
    """Returns the running leader of the latest term, or None if there is none."""
    leaders = [node for node in cluster["nodes"] if node["is_running"] and node["role"] == "leader"]
    return max(leaders, key=lambda node: node["term"]) if leaders else None
