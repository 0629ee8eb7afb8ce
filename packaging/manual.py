#!/usr/bin/env python3
"""Prints a program's manual page in roff, from the program's --help and a text file.

  manual.py NAME SECTION VERSION PROGRAM TEXT

The file TEXT begins with a one-line summary, followed by a description. Later sections have a
heading in capitals. Indented paragraphs keep their line breaks.
"""
import re
import subprocess
import sys

OPTION = re.compile(r"(--\S+)\s+(\S.*)")


def escape(text: str) -> str:
    """Escapes `text` for roff. Hyphens stay ASCII, so that commands can be copied."""
    text = text.replace("\\", "\\e").replace("-", "\\-")
    return re.sub(r"^([.'])", r"\\&\1", text, flags=re.MULTILINE)


def verbatim(text: str) -> str:
    return f".nf\n{escape(text)}\n.fi"


def section(heading: str, text: str) -> str:
    """Formats a section. Indented paragraphs keep their line breaks."""
    paragraphs = [verbatim(paragraph) if paragraph.startswith(" ")
                  else escape(paragraph)
                  for paragraph in text.strip("\n").split("\n\n")]
    return f".SH {heading}\n" + "\n.PP\n".join(paragraphs)


def options_section(text: str) -> str:
    """Formats the options of --help. Each has a name, and an explanation of one or more lines."""
    items: list[list[str]] = []
    for line in text.splitlines():
        option = OPTION.fullmatch(line.rstrip())
        if option:
            items.append([option[1], option[2]])
        else:
            items[-1][1] += " " + line.strip()
    return ".SH OPTIONS\n" + "\n".join(
        f".TP\n.B {escape(name)}\n{escape(about)}" for name, about in items)


def page(name: str, section_number: str, version: str, help_text: str,
         text: str) -> str:
    # --help prints "usage: …", a blank line, a description, and then the options.
    usage, _, rest = help_text.partition("\n\n")
    about, _, options = rest.partition("\n--")
    summary, _, text = text.partition("\n\n")
    # This gives the description, and then headings and their bodies in turns.
    parts = re.split(r"^([A-Z][A-Z ]+)\n", text, flags=re.MULTILINE)
    synopsis = usage.split(" ", 2)[2]  # without "usage: server"
    return "\n".join([
        f'.TH {name.upper()} {section_number} "" "raft\\-kv {version}"',
        f".SH NAME\n{name} \\- {escape(summary)}",
        f".SH SYNOPSIS\n.B {name}\n{escape(synopsis)}",
        section("DESCRIPTION", parts[0]),
        ".PP\n" + verbatim(about.strip("\n")),
        options_section("--" + options),
        *(section(heading, body)
          for heading, body in zip(parts[1::2], parts[2::2])),
    ]) + "\n"


def main() -> None:
    name, section_number, version, program, text = sys.argv[1:]
    help_text = subprocess.run([program, "--help"], check=True, text=True,
                               stdout=subprocess.PIPE).stdout
    with open(text, encoding="utf-8") as file:
        print(page(name, section_number, version, help_text, file.read()), end="")


if __name__ == "__main__":
    main()
