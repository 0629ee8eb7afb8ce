"""The whole examination, for whoever can run a program: exam.py does, with processes."""
from __future__ import annotations

import itertools
import json
import re
from typing import Callable, Dict, Iterator, List, NamedTuple, Optional

from learn.own_node.raft.node import Node, Program
from learn.own_node.raft.replay import Found, replay
from learn.own_node.raft.rules import STEPS, Rules
from learn.own_node.raft.wander import STAGES, converse
from learn.own_node.verdict import Fields, Mistake, NoAnswer, Verdict, plain

STEPS_MAX = 12  # that are shown
CHARACTERS_MAX = 1500  # of each line


class Rule(NamedTuple):
    claim: str
    cause: str  # of what goes wrong without it
    code: str   # of the course


def examine(launch: Callable[[], Program], read: Callable[[str], str],
            again: Optional[Dict[str, List[Fields]]] = None, seed: int = 0) -> Iterator[Verdict]:
    """One verdict for each rule. `read` gets pages of the course. `again` has the names of the
    verdicts that are wanted, and what the node was told."""
    rules = read_rules(read)
    names = [*rules]
    program = launch()  # Always the same, so there are files of a node that was there before.
    claims = {name: rule.claim for name, rule in rules.items()}
    for name in (again or {}).keys() - rules.keys():
        claims[name] = f"It responds to the events in {name}.jsonl as Raft allows."
    passed: List[str] = []  # Their conversations follow.
    for number, name in enumerate(claims):
        if again and name not in again:
            continue
        found = try_rule(names[number:], program, seed)
        if again and not found:
            found = replay(again[name], launch, seed)
        elif not found and name in STAGES:
            found = converse(launch, seed, names[:number + 1])
        elif not found:
            passed.append(name)
            continue
        broken = found[1].rule or name if found else ""
        yield from (Verdict(claims[other], other, "", [])
                    for other in passed + [name] * (not found) if other != broken)
        if found:
            yield Verdict(claims[broken], broken, explain(*found, rules.get(broken)),
                          [event for event, _ in found[0].talk])
        passed = []


def read_rules(read: Callable[[str], str]) -> Dict[str, Rule]:
    """By name, in the order in which one writes them."""
    paper = {place: rest for place, *rest in re.findall(
        r"^\| ([^|]+) \| ([^|]+) \| \d \| \[.*?\]\((\S+)", read("docs/paper.md"), re.MULTILINE)}
    return {name: Rule(f"{number}. {place}: {paper[place][0]}", cause,
                       re.sub(r"^\.\./(.*)#L", r"\1:", paper[place][1]))
            for number, place, cause, name in re.findall(
                r"\| (\d+) \| (.+) \| (.+) \| `(\w+)` \|", read("docs/own_node.md"))}


def try_rule(names: List[str], program: Program, seed: int) -> Optional[Found]:
    """The first one. The others come later: their author has perhaps not written them."""
    if not STEPS.keys() & names[:1]:
        return None
    rules = Rules(Node(program, seed=seed))
    try:
        rules.follow(STEPS[names[0]])
    except Mistake as mistake:
        if mistake.rule not in names[1:]:
            return rules.node, mistake
    finally:
        rules.node.program.kill()
    return None


def explain(node: Node, mistake: Mistake, rule: Optional[Rule]) -> str:
    lines = [conversation(node), "", f"    {shorten(str(mistake))}.", ""]
    if mistake.hint:
        lines.append(f"Perhaps your node {mistake.hint}.")
    if isinstance(mistake, NoAnswer):
        lines.append("docs/own_node.md says what a node reads and prints.")
    elif rule:
        lines += [f"Without this rule: {rule.cause}", f"The course does it here: {rule.code}"]
    return "\n".join(lines).rstrip()


def conversation(node: Node) -> str:
    """The last steps. Those that are alike, as ticks are, stand there once."""
    steps = []
    for step, same in itertools.groupby(
            ("   kill -9\n" if event.get("restart") else "")
            + f"-> {shorten(json.dumps(event))}\n<- {shorten(answer)}"
            for event, answer in node.talk):
        times = len(list(same))
        steps.append(step + (f"   ({times} times)" if times > 1 else ""))
    return "\n".join(steps[-STEPS_MAX:])


def shorten(line: str) -> str:
    line = plain(line)
    return line if len(line) <= CHARACTERS_MAX else (
        f"{line[:CHARACTERS_MAX]}… ({len(line)} characters)")
