"""Renders the summary pages at the end of the course's two short lengths, "Ten minutes" and "An
evening", and the page that imports progress. README.md explains the terms.

endings.js marks the achievements that the visitor has earned. markup.entry_html() returns a step's
progress marker, which is drawn as an entry of a log, and log_html() a row of such markers.
"""
import html
import json

from book import cards, markup
from learn.hunts import ladder
from learn.path import site
from learn.path.steps import Step, duration

_LEVELS = {one["id"]: one for one in json.loads(
    (site.COURSE.root / "learn/levels/page/levels.json").read_bytes())}
# The heading of each list of achievements, by the list's HTML id.
_LISTS = {"broke": "Broken", "repaired": "Repaired, in C++", "caught": "Caught by tests"}

# For each exercise of the evening, the failure that its solution prevents.
_REPAIRS = {
    "6.4": "Your node gives one vote in a term, so no term has two leaders.",
    "6.5": "Your node refuses a candidate whose log is behind, so no leader lacks a saved write.",
    "0.3": "Your function sends all of a large message, and not only its beginning.",
    "6.9": "Your leader counts only entries of its own term, so no committed entry is lost.",
}


def ten_minutes_html() -> str:
    steps = site.up_to(site.TEN_MINUTES)
    following = site.after(steps[-1].id)[0]
    return _page(site.TEN_MINUTES, steps, f"""<h2>An evening with Raft</h2>
<p>These clusters were early versions of the course's server. Next you make one elect two leaders
and lose a write, and then repair it in C++. That takes about three hours, and you can stop at
any step. The puzzles work on a phone; for the C++, a laptop is better.</p>
{_next_button(following, f"Next: {following.title}")}{_carry_button(following)}""")


def evening_html() -> str:
    more = site.more_raft()  # The later levels, missions and hunts that run in a browser.
    first = next(one for one in site.path()[len(site.evening()):] if one.in_browser)
    rows = "".join(
        f'<li>{markup.entry_html(one)}<a href="{site.address(one)}">{html.escape(one.title)}</a> '
        f"<small>{markup.kind_of(one)}, {duration(one.minutes)}</small></li>" for one in more)
    return _page(site.EVENING, site.path(), f"""<h2>Two ways on</h2><div id="ways">
<div data-way="more"><h3>More Raft, right here</h3>
<p>Without the chapters: more levels, missions in which you command a cluster, and hunts for
bugs, some of which real projects have had.</p>
{_next_button(more[0], "More Raft")}
<details><summary>All of them</summary><ul class="steps">{rows}</ul></details></div>
<div data-way="whole"><h3>The whole course</h3>
<p>From stage 0 on, it builds the server that you have broken: from one socket to a cluster that
replaces its own machines. Most steps run on this site; in a terminal, all do.</p>
{_next_button(first, "Begin with stage 0")}</div></div>
{_carry_button(first)}{cards.terminal_box_html("./", first.id)}""")


def continue_html() -> str:
    """Returns the body of the page that imports progress. continue.js fills it in."""
    return f"""<div class="banner"><h1>Continue in this browser</h1></div>
<p id="carried" role="status"></p>
<p><button id="bring" class="go" hidden>Bring my progress here, and continue</button></p>
<p><a id="map" href="{site.MAP}">The map of your course</a></p>
{markup.script_html("continue", "./")}"""


def _page(length: str, counted: list[Step], onward: str) -> str:
    """Returns the body of the summary page of `length`. It lists the achievements of the steps
    `counted`; those of a later length appear only when they are done. `onward` is the HTML
    below."""
    own = site.up_to(length)
    rows = dict.fromkeys(_LISTS, "")
    for step in counted:
        if achievement := _achievement(step, step in own):
            list_id, row = achievement
            rows[list_id] += row
    lists = "".join(f'<div id="{name}"><h2>{title}</h2><ul class="steps">{rows[name]}</ul></div>'
                    for name, title in _LISTS.items())
    later = "".join(map(markup.entry_html, counted[len(own):]))
    return f"""<div class="banner"><small>{length} with Raft</small>
<h1 id="headline">{length} with Raft</h1>{markup.log_html(own)}
<p id="later"><small></small><span hidden>{later}</span></p></div>
<p id="invitation" hidden>Raft keeps a cluster's data safe when machines fail. This course lets you
break it, and repair it.<a class="button go next" href="./">Try it: ten minutes, no code</a></p>
<div id="deeds">{lists}</div>
<div id="own"><p><button id="share">Share this page</button></p>{onward}</div>
{markup.script_html("endings", "./")}"""


def _achievement(step: Step, is_own: bool) -> tuple[str, str] | None:
    """Returns the id of the list to which a step belongs, and the step's row, with its goal and its
    lesson. Returns None for a step that is no achievement. `is_own` says whether the step belongs
    to the page's length."""
    level, bugs = _LEVELS.get(step.name, {}), 0
    # Only a level with a bug counts: its code is a mutant, or has a flaw that the stage `fixed_in`
    # fixes. Its `feat` is its phrase for a win, such as "elected two leaders".
    if step.kind == "level" and ("mutant" in level or "fixed_in" in level):
        name, goal, lesson = "broke", level["task"], level["lesson"]
    elif step.kind == "exercise" and step.in_browser:
        name, goal = "repaired", site.COURSE.get(step.name).task
        lesson = _REPAIRS[step.name] if is_own else ""
    elif step.kind == "hunt" and step.in_browser:
        rules = [bug.rule for bug in ladder.get(step.name).bugs]
        name, bugs = "caught", len(rules)
        goal = f"Write tests that find {bugs} hidden bugs."
        lesson = f"Your tests guard these rules: {'; '.join(rules)}."
    else:
        return None
    challenge = ""
    if name == "broke":
        challenge = '<p class="dare" hidden><button>Challenge a friend</button></p>'
    return name, (
        f'<li class="{"" if is_own else "later"}" data-bugs="{bugs}" '
        f'data-feat="{html.escape(level.get("feat", ""))}">{markup.entry_html(step)}'
        f'<a href="{site.address(step)}">{html.escape(step.title)}</a> <small></small>'
        f'<p class="goal">{markup.text_html(goal)}</p>'
        f'<p class="lesson" hidden>{markup.text_html(lesson)}</p>{challenge}</li>')


def _next_button(step: Step, words: str) -> str:
    return f'<a class="button go next" href="{site.address(step)}">{html.escape(words)}</a>'


def _carry_button(step: Step) -> str:
    """Returns a button that copies a link with all progress, to continue at `step` elsewhere."""
    return (f'<p><button id="carry" data-next="{step.id}">Continue on another device</button> '
            "<small>by a link with all your progress and code</small></p>")
