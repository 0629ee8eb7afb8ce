"""Tests a Raft node against each rule in the table of docs/own_node.md, and reports verdicts.

The caller decides how the node runs: exam.py starts processes, and the tests run it in-process."""
from __future__ import annotations

import functools
import itertools
import json
import re
from typing import Callable, Dict, Iterator, List, NamedTuple, Optional

from learn.own_node.raft.fuzz import LAST_RULE, LAST_RULE_WITH_FIXED_MEMBERS, MOVES_AFTER_RULE, fuzz
from learn.own_node.raft.membership_rules import SCRIPTS, MembershipTest
from learn.own_node.raft.node import Node, Program
from learn.own_node.raft.progress import Progress
from learn.own_node.raft.replay import Failure, is_about_members, replay, why_no_replay
from learn.own_node.raft.rules import STEPS, ScriptedTest
from learn.own_node.verdict import Fields, Mistake, NoAnswer, Verdict, plain

EVENTS_MAX = 12  # A report shows only this many events, the last ones.
CHARACTERS_MAX = 1500  # A report cuts a longer line.
NO_JOINT_CONSENSUS = 'its response to "start" has no "joint_consensus": true'


class Rule(NamedTuple):
    claim: str  # the rule's number, its place in the paper, and its text
    cause: str  # the failure that the rule prevents
    code: str  # the place where the course implements the rule


def examine(launch: Callable[[], Program], read: Callable[[str], str],
            again: Optional[Dict[str, List[Fields]]] = None, seed: int = 0,
            progress: Progress = Progress()) -> Iterator[Verdict]:
    """Yields a verdict for each rule.

    `launch` makes a program with a new directory, and `read` returns a file of the course by its
    path. `again` restricts the run to saved failures: it maps the name of each to its events."""
    rules = read_rules(read)
    names = [*rules]
    # All scripted tests share one directory, so a new node finds an earlier node's files there.
    program = launch()
    claims = {name: rule.claim for name, rule in rules.items()}
    for name in (again or {}).keys() - rules.keys():
        claims[name] = f"It responds to the events in {name}.jsonl as Raft allows."
    # These rules have passed their scripted tests, but the next fuzzing may still break them.
    passed: List[str] = []

    @functools.lru_cache(maxsize=None)
    def last_rule() -> str:
        return LAST_RULE if knows_joint_consensus(program) else LAST_RULE_WITH_FIXED_MEMBERS

    for number, name in enumerate(claims):
        if again and name not in again:
            continue
        saved = again[name] if again else []
        # A program that did not even start has left no events. The rule's script examines it.
        if again and (saved or name not in STEPS) and why_no_replay(saved):
            yield Verdict(claims[name], name, "", [], skipped=why_no_replay(saved))
            continue
        if (name in SCRIPTS or is_about_members(saved)) and last_rule() != LAST_RULE:
            yield Verdict(claims[name], name, "", [], skipped=NO_JOINT_CONSENSUS)
            continue
        try_scripts = try_membership_rule if name in SCRIPTS else try_rule
        failure = try_scripts(names[number:], program, seed)
        if again and not failure:
            failure = replay(saved, launch, seed)
        elif not failure and name in MOVES_AFTER_RULE:
            is_final = name in (LAST_RULE_WITH_FIXED_MEMBERS, LAST_RULE) and name == last_rule()
            failure = fuzz(launch, seed, names[:number + 1], is_final, progress)
        elif not failure:
            passed.append(name)
            continue
        if not failure:
            yield from (Verdict(claims[other], other, "", []) for other in [*passed, name])
        else:
            broken = failure.mistake.rule or name
            yield from (Verdict(claims[other], other, "", [])
                        for other in passed if other != broken)
            report = explain(failure.node, failure.mistake, rules.get(broken))
            events = [event for event, _ in failure.node.transcript]
            yield Verdict(claims[broken], broken, report, events)
        passed = []


def read_rules(read: Callable[[str], str]) -> Dict[str, Rule]:
    """Returns the rules by name, in the order in which a learner implements them."""
    # A row of paper.md: | place in the paper | text | stage | [label](link to the code) ...
    paper_rows = re.findall(r"^\| ([^|]+) \| ([^|]+) \| \d \| \[.*?\]\((\S+)",
                            read("docs/paper.md"), re.MULTILINE)
    paper = {place: (text, link) for place, text, link in paper_rows}
    # A row of own_node.md: | number | place in the paper | failure without the rule | `name` |
    rows = re.findall(r"\| (\d+) \| (.+) \| (.+) \| `(\w+)` \|", read("docs/own_node.md"))
    rules = {}
    for number, place, cause, name in rows:
        text, link = paper[place]
        text = re.sub(r"\[(.*?)\]\(.*?\)", r"\1", text)  # A terminal shows only a link's label.
        file_and_line = re.sub(r"^\.\./(.*)#L", r"\1:", link)
        rules[name] = Rule(f"{number}. {place}: {text}", cause, file_and_line)
    return rules


def try_rule(names: List[str], program: Program, seed: int) -> Optional[Failure]:
    """Runs the scripted test of the rule names[0], if there is one, and returns its failure.

    A violation of the other `names` is ignored: the learner may not have implemented them yet."""
    if not names or names[0] not in STEPS:
        return None
    test = ScriptedTest(Node(program, seed=seed))
    try:
        test.run(STEPS[names[0]])
    except Mistake as mistake:
        if mistake.rule not in names[1:]:
            return Failure(test.node, mistake)
    finally:
        test.node.program.kill()
    return None


def try_membership_rule(names: List[str], program: Program, seed: int) -> Optional[Failure]:
    """Like try_rule(), for a rule of joint consensus, which has several scripts.

    The node has passed the earlier rules, so this rule gets the blame for breaking one of them."""
    for script in SCRIPTS[names[0]]:
        founders, steps = script.split(": ")
        test = MembershipTest(program, founders, seed)
        try:
            test.run(steps)
        except Mistake as mistake:
            if mistake.rule not in names[1:]:
                if mistake.rule and mistake.rule not in SCRIPTS:
                    mistake.hint = ""  # It names mistakes that the node has shown not to make.
                mistake.rule = names[0]
                return Failure(test.node, mistake)
        finally:
            program.kill()
    return None


def knows_joint_consensus(program: Program) -> bool:
    """Returns whether the node asks for the rules of joint consensus when it starts."""
    try:
        return bool(Node(program).start().get("joint_consensus"))
    except NoAnswer:
        return False  # The earlier rules have reported this.
    finally:
        program.kill()


def explain(node: Node, mistake: Mistake, rule: Optional[Rule]) -> str:
    """Returns the report of a failure: the last events, the mistake, and hints."""
    lines = [format_transcript(node), "", f"    {shorten(str(mistake))}.", ""]
    if mistake.hint:
        lines.append(f"Perhaps your node {mistake.hint}.")
    if isinstance(mistake, NoAnswer):
        lines.append("docs/own_node.md says what a node reads and prints.")
    elif rule:
        lines += [f"Without this rule: {rule.cause}", f"The course does it here: {rule.code}"]
    return "\n".join(lines).rstrip()


def format_transcript(node: Node) -> str:
    """Returns the last events and responses as text. Repeats, such as ticks, appear once."""
    steps = []
    for step, same in itertools.groupby(
            ("   kill -9\n" if event.get("restart") else "")
            + f"-> {shorten(json.dumps(event))}\n<- {shorten(answer)}"
            for event, answer in node.transcript):
        times = len(list(same))
        steps.append(step + (f"   ({times} times)" if times > 1 else ""))
    return "\n".join(steps[-EVENTS_MAX:])


def shorten(line: str) -> str:
    line = plain(line)
    return line if len(line) <= CHARACTERS_MAX else (
        f"{line[:CHARACTERS_MAX]}… ({len(line)} characters)")
