"""Runs a mission, as a step of the path or for ./practice mission NAME.

In a mission, the learner commands a simulated cluster to reach a goal: see learn/playground.
"""
import contextlib

from learn.playground import building, missions
from learn.playground.engine import Engine
from learn.playground.mission_screen import MissionScreen
from learn.playground.missions import Mission
from learn.practice.builds import Builds
from learn.practice.course import Failure
from learn.practice.kits import Workbench
from learn.practice.mine import Mine
from learn.practice.progress import Progress
from learn.practice.terminal import LEAVING, Terminal


def main(mine: Mine, terminal: Terminal, words: list[str]) -> int:
    """Plays the mission that `words` names, or lists them all."""
    course, progress = mine.course, Progress(mine)
    known = {name: one for name, one in missions.load(course.root).items()
             if one.stage < len(course.stages)}
    if not words:
        for name, one in known.items():
            mark = "\u2713" if progress.is_step_done(one.step) else " "
            terminal.write(f"  {mark} {name:17}stage {one.stage}   {one.title}\n")
        terminal.write("\n./practice mission NAME begins one.\n")
        return 0
    name = " ".join(words).lower()
    if name not in known:
        raise Failure(f"there is no mission {name}; `./practice mission` shows all")
    with contextlib.closing(Builds(course, Workbench(course, mine.build))) as builds:
        _play(known[name], builds, progress, terminal, is_on_path=False)
    return 0


def run_step(name: str, builds: Builds, progress: Progress, terminal: Terminal) -> str:
    """Runs the mission as a step of the path. Returns the key of LEAVING that ends the step."""
    mission = missions.load(builds.course.root)[name]
    terminal.show([terminal.paint("bold", f"Mission \u00b7 {mission.title}"), ""])
    terminal.restore()  # The mission reads whole lines; resume() returns to single keys.
    try:
        return _play(mission, builds, progress, terminal, is_on_path=True)
    except Failure as failure:  # The learner can continue without the mission.
        terminal.write("\n".join([*terminal.wrap(f"No mission: {failure}"), "",
                                  "  n next   b back   q quit", ""]))
    finally:
        terminal.resume()
    return terminal.wait_for(LEAVING)


def _play(mission: Mission, builds: Builds, progress: Progress, terminal: Terminal,
          is_on_path: bool) -> str:
    def record_win() -> None:
        progress.mark_step_done(mission.step)
        if not progress.mine.commit(f"{mission.step}: won"):
            terminal.write("Your win is saved, but git can't commit it in mine/.\n")

    stage = builds.course.stages[mission.stage]
    program, whose = building.with_finished(builds, progress.mine, terminal, stage)
    with Engine(program, program.with_name("output.txt")) as engine:
        screen = MissionScreen(terminal, engine, mission, record_win, is_on_path)
        screen.begin(whose)
        return screen.interact()
