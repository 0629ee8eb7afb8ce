"""The page that `stages.py diff --html` writes: two stages side by side.

page() returns the whole page as text: one file, without a script and a network.
It shows what stages.py has worked out (its FileDiff and Row), part by part, and
knows nothing of stages itself. All text that comes from outside goes through
html.escape.
"""
import difflib
import re
from html import escape

import stages_parts

FOLDED_MIN = 4  # A shorter stretch is shown, not folded.

# The colours are thin enough for a light page and for a dark one.
PAGE = """<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title}</title>
<style>
:root {{
  color-scheme: light dark;
  --cut: rgb(230 60 40 / 0.15); --add: rgb(30 170 70 / 0.15);
}}
body {{ margin: 1rem; font: 14px/1.5 system-ui, sans-serif; }}
h3 {{
  position: sticky; top: 0; margin: 1.5rem 0 0; padding: 0.4rem;
  border-bottom: 1px solid; background: canvas;
}}
table {{
  width: 100%; border-collapse: collapse; table-layout: fixed;
  /* Two columns of 80 characters fit from 1440 pixels on. */
  font: clamp(11px, 0.78vw, 13px)/1.55 ui-monospace, monospace;
}}
td {{
  padding: 0 0.4rem; vertical-align: top; white-space: pre-wrap;
  overflow-wrap: anywhere;
}}
.number {{ width: 2.6rem; text-align: right; opacity: 0.6; }}
.number.cut::after {{ content: " -"; }}
.number.add::after {{ content: " +"; }}
.cut, del {{ background: var(--cut); }}
.add, ins {{ background: var(--add); }}
del, ins {{ text-decoration: none; }}
summary {{ padding: 0.2rem 0.4rem; opacity: 0.7; cursor: pointer; }}
@media (max-width: 60rem) {{
  /* One column: what goes stands above what comes. */
  tr {{ display: grid; grid-template-columns: 3rem 1fr; }}
  .none, td:nth-last-child(n + 3):not(.cut) {{ display: none; }}
}}
</style>
</head>
<body>
<h1>{title}</h1>
{contents}
{parts}
</body>
</html>
"""


def marked_words(before, after):
    """Both lines as HTML, the words that differ in <del> and <ins>."""
    split = lambda line: re.findall(r"\w+|\s+|[^\w\s]", line)
    left, right = split(before), split(after)
    out = ["", ""]
    matcher = difflib.SequenceMatcher(None, left, right, autojunk=False)
    for kind, i, i_end, j, j_end in matcher.get_opcodes():
        texts = escape("".join(left[i:i_end])), escape("".join(right[j:j_end]))
        for side, tag in ((0, "del"), (1, "ins")):
            if kind == "equal" or not texts[side]:
                out[side] += texts[side]
            else:
                out[side] += f"<{tag}>{texts[side]}</{tag}>"
    return out


def table_row(row):
    """The cells of each side."""
    texts = [escape(text or "") for text in (row.left, row.right)]
    marks = ["", ""] if row.kind == "equal" else ["cut", "add"]
    if row.similar and row.kind != "equal":
        texts = marked_words(row.left, row.right)
    for number, text, mark in zip((row.number, row.other), texts, marks):
        if number is None:
            number, mark = "", "none"
        yield (f'<td class="number {mark}">{number}</td>'
               f'<td class="{mark}">{text}</td>')


def table(file, blocks):
    # A new file has no left side, and a deleted one no right side.
    sides = slice(file.is_new, 1 if file.is_deleted else 2)
    rows = ("".join([*table_row(row)][sides]) for row in file.rows(blocks))
    return "<table>" + "\n".join(f"<tr>{row}</tr>" for row in rows) + "</table>"


def section(file):
    """A file's tables, with long equal stretches folded between them."""
    out = [f"<h3>{escape(file.name)}{' (new)' * file.is_new}"
           f"{' (deleted)' * file.is_deleted}</h3>"]
    end = 0  # Of what is shown, on the left.
    for group in [*file.hunks(FOLDED_MIN), []]:
        i, j = len(file.before), len(file.after)
        if group:
            i, j = group[0].i, group[0].j
        if end < i:
            same = file.blocks[0]._replace(kind="equal", i=end, i_end=i,
                                           j=j - (i - end), j_end=j)
            place = escape(file.heading(group[0])) if group else ""
            out.append(f"<details><summary>{i - end} unchanged lines "
                       f"<code>{place}</code></summary>{table(file, [same])}"
                       "</details>")
        if group:
            out.append(table(file, group))
            end = group[-1].i_end
    return "\n".join(out)


def page(before, after, groups, same):
    """The page for the step between the two stages of these names.

    `groups` has each part with its FileDiffs, or None with those in no part;
    `same` has the names of the files that do not change.
    """
    contents, parts = [], []
    for part, files in groups:
        if part or len(groups) > 1:
            n = part.number - 1 if part else "-none"
            name, about = map(escape, stages_parts.heading(part))
            contents.append(f'<a href="#part{n}">{name}</a><br>')
            parts.append(f'<h2 id="part{n}">{name}</h2>\n<p>{about}</p>')
        parts += map(section, files)
    if same:
        parts.append(f"<p>The same in both: {escape(', '.join(same))}.</p>")
    return PAGE.format(title=escape(f"{before} \u2192 {after}"),
                       contents="\n".join(contents), parts="\n".join(parts))
