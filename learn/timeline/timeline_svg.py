"""The picture of a history: picture() returns it as SVG, page() as a page, with all
events in words beside it.

A lane per node, time downwards, each message an arrow. Repeats, and what a picture
need not say, are left out. It has its own ground, so it can be read on a light page
and on a dark one. All words come from timeline_words, and are escaped.
"""
import html

from learn.timeline import timeline_trace, timeline_words

WIDTH_MIN, LANE_MIN, GUTTER, MARGIN, ROW, TOP = 720, 175, 92, 12, 42, 78
PAUSE_US = 60000     # A longer silence gets a row of its own.
TOGETHER_US = 15000  # What a node sends sooner, it sends at once.
LETTER = 9.3         # The width of a letter, about.

# What a leader or a candidate sends; the others are sent to it.
ORDERS = ("append_entries", "request_vote", "install_snapshot", "timeout_now")

STYLE = """
    text { font: 17px system-ui, "Segoe UI", Roboto, "DejaVu Sans", sans-serif;
           fill: #1f2430; text-anchor: middle }
    .node { font-weight: bold; font-size: 20px }
    .time { fill: #5b6472; text-anchor: end }
    .label { stroke: #f7f8fa; stroke-width: 6; paint-order: stroke }
    path { fill: none }
    .follower { stroke: #8a93a0; stroke-width: 3 }
    .pre-candidate { stroke: #b26a00; stroke-width: 3 }
    .candidate { stroke: #b26a00; stroke-width: 6 }
    .leader { stroke: #1e7042; stroke-width: 8 }
    .silent { stroke: #8a93a0; stroke-width: 2; stroke-dasharray: 2 8 }
    .arrow { stroke: #1a5fb4; stroke-width: 2.5 }
    .lost { stroke: #b3261e; stroke-dasharray: 7 5 }
    .cross { stroke: #b3261e; stroke-width: 4 }
    .flag { fill: #ffffff; stroke: #8a93a0; stroke-width: 1.5 }
    .flag.pre-candidate { stroke: #9a6700 }
    .flag.candidate { fill: #ffe9b0; stroke: #9a6700 }
    .flag.leader { fill: #d8f0df; stroke: #1e7042 }
"""

HEAD = """<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" \
role="img">
  <title>{title}</title>
  <style>{style}  </style>
  <defs>
    <marker id="end" viewBox="0 0 10 10" refX="8" refY="5" markerWidth="5" \
markerHeight="5" orient="auto">
      <path d="M0 0L10 5L0 10z" style="fill:#1a5fb4"/>
    </marker>
  </defs>
  <rect x="1" y="1" width="{inner_width}" height="{inner_height}" rx="12" \
fill="#f7f8fa" stroke="#8a93a0"/>
"""

# The lanes' names stay in view, above the picture's own.
PAGE = """<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"/><title>Timeline of {title}</title>
<meta name="viewport" content="width=device-width, initial-scale=1"/>
<style>
  html {{ color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif }}
  body {{ display: grid; grid: 100vh / 3fr 2fr; margin: 0 }}
  main, aside {{ overflow: auto; padding: 0 .5rem }}
  aside {{ font: 13px/1.5 ui-monospace, monospace }}
  header {{ position: sticky; top: 0; display: flex; background: canvas;
           padding: .5rem {right:.1%} .5rem {left:.1%} }}
  b {{ flex: 1; text-align: center }}
  p {{ margin: 0; white-space: pre-wrap; overflow-wrap: anywhere }}
  :target {{ background: mark; color: marktext }}
  @media (max-width: 60rem) {{ body {{ grid: 60vh 40vh / 100% }} }}
</style></head>
<body><main><header>{nodes}</header>
{picture}</main><aside>
{lines}</aside></body></html>
"""


def flag_of(event, told):
    """What a node has become or done, in a few words; "" if that needs no
    saying here."""
    fields, term = event.fields, told.state.term
    if event.kind == "role" and fields.get("role") in ("candidate", "leader"):
        return f"{fields['role']}, term {term}"
    if event.kind == "role" and fields.get("role") == "pre-candidate":
        return "pre-candidate"
    if event.kind == "configuration" and not fields.get("index"):
        return ""  # A node has started, and knows its members.
    if event.kind == "vote" and fields.get("for") != event.node:
        return f"votes for {told.state.vote}"
    if event.kind == "apply" and timeline_words.brief(
            fields.get("command")).startswith(("no-op", "members ")):
        return ""  # The state machine has nothing to do.
    if event.kind in ("apply", "start", "snapshot", "configuration"):
        return told.label
    return ""


def escape(text):
    return html.escape(timeline_words.one_line(text))


def fit(text, width):
    most = int(width / LETTER)
    if len(text) > most:
        text = text.partition(": ")[0]  # Without the command.
        text = f"entry {text}" if text.isdigit() else text
    return text if len(text) <= most else text[:most - 1] + "\u2026"


class Layout:
    """The row of each event that is shown. Events side by side did not wait for
    each other."""

    def __init__(self, history, pairs):
        self.rows = {}    # Of events.
        self.flags = []   # (event, told, text)
        self.pauses = {}  # Row: microseconds.
        self.last = dict.fromkeys(history.nodes, -1)
        self.has_arrival = dict.fromkeys(history.nodes, False)
        self.latest = {}  # Of each node, the event that was put last.
        time = None
        for event, told in pairs:
            text = flag_of(event, told) if event.message is None else ""
            message = event.message
            # A loss is shown where the message was sent.
            is_shown = message is None or event is not message.drop or (
                message.send not in self.rows)
            if event.is_repeat or not (text or message) or not is_shown:
                continue
            now = event.time
            if None not in (time, now) and now - time > PAUSE_US:
                row = max(self.last.values()) + 1
                self.pauses[row] = now - time
                self.last = dict.fromkeys(self.last, row)
                self.has_arrival = dict.fromkeys(self.last, True)
            time = now if time is None else max(time, now or 0)
            self.put(event, text)
            if text:
                self.flags.append((event, told, text))
        self.count = max(self.last.values()) + 1

    def put(self, event, text):
        node, message = event.node, event.message
        row = self.last[node]
        is_arrival = message is not None and event is not message.send
        if is_arrival and event is message.receive:
            row = max(row, self.rows.get(message.send, -1))
        # What a node sends leaves from the row of what made it send.
        is_late = node in self.latest and timeline_trace.is_long_before(
            self.latest[node], event, TOGETHER_US)
        if text or is_arrival or is_late or self.has_arrival[node] or row < 0:
            row += 1
        self.latest[node] = event
        self.rows[event] = self.last[node] = row
        self.has_arrival[node] = is_arrival


class Drawing:
    def __init__(self, history, pairs, has_links=False):
        self.history, self.has_links = history, has_links
        self.layout = Layout(history, pairs)
        self.first, self.final = pairs[0][0], pairs[-1][0]
        # Without a trace, nothing is known of a node but what it never got.
        known = {event.node for event in history.events} | {
            message.receiver for message in history.messages
            if message.fate == "lost"}
        self.nodes = [node for node in history.nodes if node in known]
        self.width = max(WIDTH_MIN,
                         GUTTER + LANE_MIN * len(self.nodes) + MARGIN)
        self.lane = (self.width - GUTTER - MARGIN) / len(self.nodes)
        self.bottom = TOP + self.layout.count * ROW
        self.out = []

    def x(self, node):
        return GUTTER + (self.nodes.index(node) + 0.5) * self.lane

    def y(self, event):
        return TOP + self.layout.rows[event] * ROW

    def add(self, name, class_, text=None, **attributes):
        given = "".join(f' {key.replace("_", "-")}="{value}"'
                        for key, value in attributes.items())
        end = "/>" if text is None else f">{escape(text)}</{name}>"
        self.out.append(f'  <{name} class="{class_}"{given}{end}\n')

    def line(self, class_, x1, y1, x2, y2, **more):
        self.add("path", class_, d=f"M{x1:.0f} {y1:.0f}L{x2:.0f} {y2:.0f}",
                 **more)

    def words(self, class_, text, x, y, event=None):
        """In a page, those of an event lead to its line."""
        has_link = event is not None and self.has_links
        if has_link:
            self.out.append(f'<a href="#{event.step}">')
        self.add("text", class_, text, x=f"{x:.0f}", y=f"{y:.0f}")
        if has_link:
            self.out.append("</a>")

    def cross(self, x, y):
        self.add("path", "cross",
                 d=f"M{x - 8:.0f} {y - 8:.0f}l16 16m0 -16l-16 16")

    def stretches(self, node):
        """[(y, role)] of a lane, and where the node was killed, or None."""
        found, top, last = [(TOP - 28, "follower")], TOP - 28, None
        for event, told in zip(self.history.events, self.history.told):
            if event.node != node:
                continue
            role = told.state.role or "follower"
            last = event
            if event.step < self.first.step:
                found = [(top, role)]
            elif event.step <= self.final.step and role != found[-1][1]:
                # The flag may stand a little later than the first sign of it.
                rows = [self.y(other) for other in self.layout.rows
                        if other.node == node and other.step >= event.step]
                if rows:
                    found.append((rows[0], role))
        if not self.is_gone(node, last):
            return found, None
        own = [self.y(event) for event in self.layout.rows
               if event.node == node]
        after = [self.y(event) for event in self.layout.rows
                 if last and timeline_trace.is_long_before(last, event)]
        end = max(max(own, default=TOP - ROW) + ROW / 2,
                  min(after, default=0) - ROW)
        return found + [(end, "silent")], end

    def is_gone(self, node, last):
        """True if the node says nothing more, and a message to it is lost."""
        return any(
            message.receiver == node and message.fate == "lost"
            and message.send and message.send.step <= self.final.step
            and (last is None or last.step < message.send.step)
            for message in self.history.messages)

    def draw_lanes(self):
        for node in self.nodes:
            x = self.x(node)
            found, end = self.stretches(node)
            for (y, role), (until, _) in zip(found, found[1:] + [
                    (self.bottom - ROW / 3, "")]):
                self.line(role, x, y, x, until)
            if end is not None:
                self.cross(x, end)
            self.words("node", f"node {node}", x, 36)

    def draw_messages(self):
        labels = []
        rows = self.layout.rows
        for message in self.history.messages:
            send, receive = message.send, message.receive
            if send not in rows or (receive not in rows
                                    and message.fate != "lost"):
                continue
            x1, x2 = self.x(message.sender), self.x(message.receiver)
            side = 1 if x2 > x1 else -1
            y1 = self.y(send)
            if receive not in rows:
                x2, y2 = x2 - side * 26, y1 + ROW * 0.8
                self.line("arrow lost", x1, y1, x2, y2)
                self.cross(x2, y2)
                continue
            y2 = self.y(receive)
            self.line("arrow", x1, y1, x2 - side * 7, y2,
                      marker_end="url(#end)")
            # Far from the leader or candidate, where fewer arrows pass.
            is_order = send.fields.get("type") in ORDERS
            x = (x2 - side * self.lane / 2 if is_order else
                 x1 + side * self.lane * 0.7)
            y = y1 + (y2 - y1) * (x - x1) / (x2 - x1)
            is_far = abs(x2 - x1) > self.lane * 1.5
            labels.append((fit(self.history.told[send.step - 1].label,
                               self.lane - 20), x, y - 7 if is_far else y + 19, send))
        for label in labels:
            self.words("label", *label)

    def draw_flags(self):
        for event, told, text in self.layout.flags:
            text = fit(text, self.lane - 8)
            width = len(text) * LETTER + 14
            x, y = self.x(event.node), self.y(event)
            role = told.state.role if event.kind == "role" else ""
            self.add("rect", f"flag {role}".strip(), rx=6,
                     x=f"{x - width / 2:.0f}", y=f"{y - 15:.0f}",
                     width=f"{width:.0f}", height=30)
            self.words("", text, x, y + 6, event)

    def draw_times(self):
        """Of the rows with a flag, from the first event on."""
        times = {}
        for event in self.layout.rows:
            if event.time is not None:
                row = self.layout.rows[event]
                times[row] = min(event.time, times.get(row, event.time))
        start, said = min(times.values(), default=0), -1
        for row, time in sorted(times.items()):
            now = round((time - start) / 1000)
            if now > said:
                self.words("time", f"{now} ms", GUTTER - 12,
                           TOP + row * ROW + 6)
                said = now
        for row, pause in self.layout.pauses.items():
            self.words("label", f"\u22ee  {pause / 1000:.0f} ms without news",
                       (GUTTER + self.width) / 2, TOP + row * ROW + 6)

    def text(self, title):
        self.draw_lanes()
        self.draw_messages()
        self.draw_flags()
        self.draw_times()
        return HEAD.format(
            width=self.width, height=self.bottom, inner_width=self.width - 2,
            inner_height=self.bottom - 2, title=escape(title), style=STYLE
        ) + "".join(self.out) + "</svg>\n"


def picture(title, history, pairs):
    """The picture of these (event, told) pairs of a history."""
    return Drawing(history, pairs).text(title)


def page(title, history, pairs, lines):
    """The same, with these lines beside it. Those of events begin with the step."""
    drawing = Drawing(history, pairs, has_links=True)
    return PAGE.format(
        title=escape(title), picture=drawing.text(title),
        left=GUTTER / drawing.width, right=MARGIN / drawing.width,
        nodes="".join(f"<b>node {node}</b>" for node in drawing.nodes),
        lines="".join(f'<p id="{line.split()[0]}">{line}</p>\n'
                      for line in map(escape, lines)))
