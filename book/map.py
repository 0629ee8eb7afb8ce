"""The map of the path, and the closing page of the evening. map.js and evening.js fill them in."""
import html
import itertools
import json
import re

from book import cards, marks
from learn.hunts import ladder
from learn.path import site, table
from learn.path.steps import Step, duration

_SIGNS = "\u25b6\u263e"  # of the short lengths; a chapter has its number


def map_html() -> str:
    chapters = "".join(_chapter(name, steps) for name, steps in marks.chapters().items())
    return f'<p id="continue"></p>{chapters}{marks.script_html("map", "../")}'


def _chapter(name: str, steps: list[Step]) -> str:
    if name in table.PAGES:
        page = (site.COURSE.root / table.PAGES[name][1]).read_text(encoding="utf-8")
        sign, title = re.findall(r"\A# Stage (\d+): (.*)", page)[0]
    else:
        sign, title = _SIGNS[list(table.LENGTHS).index(name)], name
    ideas = "".join(
        f'<div><h3>{html.escape(idea)}</h3><ul class="steps">{"".join(map(_row, same))}</ul></div>'
        for idea, same in itertools.groupby(steps, lambda one: one.idea))
    if steps[-1] is site.evening()[-1]:
        ideas += f'<p><a href="../{site.CLOSING}">What you broke and repaired</a></p>'
    time = duration(sum(step.minutes for step in steps if step.kind != "project"))
    return (f'<details class="chapter"><summary><span class="disc {marks.term_of(steps[0])}">{sign}'
            f'</span><b>{html.escape(title)}</b><small><span class="count"></span>{len(steps)}'
            f"</small>{marks.log_html(steps)}<small>{time}</small></summary>"
            f'<div class="ideas">{ideas}</div></details>')


def _row(step: Step) -> str:
    anchor = "" if site.has_card(step) else f' id="{step.id}"'
    place = "" if step.in_browser else ", in a terminal"
    entry = marks.entry_html(step, text=str(site.path().index(step) + 1))
    return (f'<li{anchor}>{entry}<a href="../{site.address(step)}">'
            f"{html.escape(str(step))}</a> <small>{duration(step.minutes)}{place}</small></li>")


def closing_html() -> str:
    """For site.CLOSING, in the site's root. Each step has its goal, and what it teaches."""
    levels = json.loads((site.COURSE.root / "learn/levels/page/levels.json").read_bytes())
    broken = {one["id"]: one for one in levels if "mutant" in one or "fixed_in" in one}
    deeds = {"broke": "", "repaired": "", "caught": ""}
    for step in site.evening():
        if step.kind == "level" and step.name in broken:
            deeds["broke"] += _deed(step, broken[step.name]["task"], broken[step.name]["lesson"])
        elif step.kind == "exercise":
            exercise = site.COURSE.get(step.name)
            deeds["repaired"] += _deed(step, exercise.task, f"You prevent this: {exercise.without}")
        elif step.kind == "hunt":
            bugs = ladder.get(step.name).bugs
            rules = "; ".join(bug.rule for bug in bugs)
            deeds["caught"] += _deed(step, f"Write tests that find {len(bugs)} hidden bugs.",
                                     f"Your tests guard these rules: {rules}.", len(bugs))
    lists = "".join(
        f'<div id="{name}"><h2>{title}</h2><ul class="steps">{deeds[name]}</ul></div>'
        for name, title in zip(deeds, ["Broken", "Repaired, in C++", "Caught by tests"]))
    following = site.path()[len(site.evening())]
    return f"""<div class="banner"><small>The evening ends here</small>
<h1 id="headline">An evening with Raft</h1>{marks.log_html(site.evening())}</div>
<p id="sharing"><button id="share">Share your evening</button>
<input id="link" aria-label="The link to your evening" readonly hidden></p>
<p id="invitation" hidden>Raft keeps a cluster's data safe when machines fail. This course lets you
break it, and repair it.<a class="button go next" href="./">Try it: ten minutes, no code</a></p>
<div id="deeds">{lists}</div>
<div id="own"><h2>The whole course</h2>
<p>It builds the server that you have broken, from one socket to a cluster that replaces its own
machines. Most steps run on this site too; in a terminal, all do.</p>
{cards.door_html("./", following.id)}
<a class="button go next" href="{site.address(following)}">Next: {html.escape(str(following))}</a>
</div>{marks.script_html("evening", "./")}"""


def _deed(step: Step, goal: str, lesson: str, bugs: int = 0) -> str:
    return (f'<li data-bugs="{bugs}">{marks.entry_html(step)}<a href="{site.address(step)}">'
            f'{html.escape(step.title)}</a> <small></small><p class="goal">{marks.text_html(goal)}'
            f'</p><p class="lesson" hidden>{marks.text_html(lesson)}</p></li>')
