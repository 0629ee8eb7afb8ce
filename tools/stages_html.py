"""The page that `stages.py diff --html` writes: two stages side by side.

page() returns the whole page as text: one file, which needs no network. It shows
what stages.py has worked out (its FileDiff and Row), part by part. All text that
comes from outside goes through html.escape. The web site has the same page: see
book/diffs.py.
"""
import pathlib
import re
from html import escape

import stages_parts
import stages_sections
import stages_syntax
from stages_files import EXTRAS

FOLDED_MIN = 4  # A shorter stretch is shown, not folded.
# Why a part leaves out lines of the earlier stage, and of the later one.
WHY_SKIPPED = "that an earlier part has removed", "that a later part adds"
FOLD = "optional"  # The id of the section that lists the code for operators.

TOOLS = pathlib.Path(__file__).resolve().parent
STYLES = (TOOLS.parent / "learn/console/page/look.css", TOOLS / "stages_page.css")


def table_row(row):
    """The cells of each side."""
    marks = ["", ""] if row.kind == "equal" else ["cut", "add"]
    if row.number == "":  # The earlier stage lacks this line: see PartDiff.
        marks[0] = "earlier"
    if row.similar and row.kind != "equal":
        texts = stages_syntax.compared(row.left, row.right)
    else:
        texts = [stages_syntax.coloured(text or "") for text in (row.left, row.right)]
    for number, text, mark in zip((row.number, row.other), texts, marks):
        if number is None:
            number, mark = "", "none"
        yield (f'<td class="number {mark}">{number}</td>'
               f'<td class="{mark}">{text}</td>')


def skipped_before(numbers):
    """By each of these line numbers, how many lines are left out before it."""
    known = [0, *filter(None, numbers)]
    return {number: number - before - 1 for before, number in zip(known, known[1:])}


def table(file, blocks):
    """The rows of these blocks. A note interrupts them where a part leaves lines out."""
    # A new file has no left side, and a deleted one no right side.
    sides = slice(file.is_new, 1 if file.is_deleted else 2)
    skipped = [*map(skipped_before, file.numbers)]
    out = []
    for row in file.rows(blocks):
        notes = [f"{count} line{'s' * (count > 1)} {why}"
                 for counts, number, why in zip(skipped, (row.number, row.other), WHY_SKIPPED)
                 if (count := counts.get(number))]
        if notes:
            out.append(f'</table><p class="skipped">Not shown: {", and ".join(notes)}</p><table>')
        out.append(f"<tr>{''.join([*table_row(row)][sides])}</tr>")
    return ("<table>" + "\n".join(out) + "</table>").removeprefix("<table></table>")


def file_html(file):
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
    return "<div>" + "\n".join(out) + "</div>"


def links_of(stage, part, url_of):
    """Links to the sections of the chapter, or of its extras, about the part."""
    sections = {f"Lesson: {part.lesson}": stages_sections.lesson_of(stage, part),
                "Notes on this code": stages_sections.notes_of(stage, part)}
    return " \u00b7 ".join(
        f'<a href="{escape(url_of(section.page))}#{section.anchor}">{escape(words)}</a>'
        for words, section in sections.items() if section)


def sections_of(new, groups, url_of):
    """Yields each section's id, its name in the list, and its HTML. A section is
    a part, or a file if the diff has no parts."""
    for part, files in groups:
        if not part and len(groups) == 1:
            for file in sorted(files, key=stages_parts.core_first):
                anchor, name = f"file{files.index(file)}", escape(file.name)
                yield anchor, name, f'<h2 class="unseen">{name}</h2>{file_html(file)}'
            continue
        title, about = map(escape, stages_parts.heading(part))
        links = links_of(new, part, url_of) if part else ""
        if part and part.number > 1:
            about += (" The left side is the earlier stage with the earlier parts. The stage "
                      'itself lacks <span class="earlier">their lines</span>, which have no '
                      "number.")
        yield (f"part{part.number - 1}" if part else "part-none", title.removeprefix("Part "),
               f'<h2>{title}</h2>\n<p>{links}</p><p class="about">{about}</p>\n'
               + "\n".join(map(file_html, files)))


def folded_sections_of(new, groups, extras, url_of):
    """The sections of the optional parts in `groups`, and of the folders of `extras`.
    The first one is the list of the others."""
    notes = f'<a href="{escape(url_of(new / EXTRAS))}">Notes on this code</a>'
    sections = list(sections_of(new, groups, url_of))
    for folder, title, about, files in stages_parts.by_folder(extras):
        sections.append((folder.rstrip("/"), title,
                         f'<h2>{title}</h2>\n<p>{notes}</p><p class="about">{about}</p>\n'
                         + "\n".join(map(file_html, files))))
    links = "".join(f'<li><a href="#{anchor}">{name.replace(" (optional)", "")}</a></li>'
                    for anchor, name, _ in sections)
    title = stages_parts.FOR_OPERATORS
    return [(FOLD, title, f"<h2>{title}</h2>\n<p>No lesson needs this code. {notes}</p>"
                          f"<ul>{links}</ul>"), *sections]


def options(stages, chosen, first):
    """An <option> for each stage, whose values count from `first`."""
    return "".join(
        f'<option value="{n}"{" selected" * (name == chosen.name)}>{escape(name)}</option>'
        for n, name in enumerate(stages, first))


def page(*comparison):
    """The whole page. It takes the arguments of fields()."""
    values = fields(*comparison)
    template = (TOOLS / "stages_page.html").read_text(encoding="utf-8")
    return re.sub(r"\{\{ (\w+) \}\}", lambda name: values[name[1]], template)


def fields(stages, old, new, groups, extras, same, siblings, url_of=pathlib.Path.as_uri):
    """The HTML for each name in stages_page.html, on the page that compares the
    stages `old` and `new`, two of the directories `stages`.

    `groups` has each part with its FileDiffs, or None with those in no part.
    `extras` has those of the code for operators. If there are any, they share one
    entry of the page's list with the optional parts.
    `same` has the names of the files that do not change. `siblings` says which
    other pages are in the same folder: "steps" for those of each stage against
    the one before it, "all" for those of any two, or "none". url_of() gives the
    address of a chapter's Markdown file.
    """
    optional = [group for group in groups if extras and group[0] and group[0].is_optional]
    listed = list(sections_of(new, [one for one in groups if one not in optional], url_of))
    folded = folded_sections_of(new, optional, extras, url_of) if extras else []
    found = listed + folded
    contents = [f'<a href="#{anchor}">{name}</a>' for anchor, name, _ in listed + folded[:1]]
    if len(found) > 1:
        contents.append('<a href="#all">All on one page</a>')
    sections = []
    for n, (anchor, _, html) in enumerate(found, 1):
        onward = "".join(
            f'<p class="onward"><a class="button go" href="#{following}">Next: {name}</a></p>'
            for following, name, _ in found[n:n + 1])
        entry = anchor if n <= len(listed) else FOLD
        sections.append(
            f'<section class="card" id="{anchor}" data-entry="{entry}">{html}{onward}</section>')
    if same:
        sections.append(f'<p class="same">The same in both: {escape(", ".join(same))}.</p>')
    names = [stage.name for stage in stages]
    return dict(
        title=escape(f"{old.name} \u2192 {new.name}"), siblings=siblings,
        earlier=options(["nothing", *names[:-1]], old, -1), later=options(names, new, 0),
        contents="\n".join(contents), sections="\n".join(sections),
        style="".join(path.read_text(encoding="utf-8") for path in STYLES),
        script=(TOOLS / "stages_page.js").read_text(encoding="utf-8"))
