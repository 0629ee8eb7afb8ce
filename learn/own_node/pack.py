#!/usr/bin/env python3
"""Makes the examiner one file that runs wherever Python 3.8 does: pack.py FILE [ADDRESS]

There the file's links lead: to the course's web site, or to its code on GitHub, where it
ends with /blob/REVISION."""
import pathlib
import re
import sys
import zipfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
MODULES = ["conversation", "exam", "examiner", "guest", "judge", "junit",
           "known_log", "known_node", "node", "program", "replay", "rules", "wander"]
MAIN = """import runpy, sys
sys.path.insert(0, sys.path[0] + "/learn/own_node")
runpy.run_module("exam", run_name="__main__")
"""


def pack(file: str, site: str = "") -> None:
    paper = (ROOT / "docs/paper.md").read_text(encoding="utf-8")
    network = (ROOT / "docs/own_network.md").read_text(encoding="utf-8")
    if site:
        line = "#L" if "/blob/" in site else ".html#L-"
        paper = re.sub(r"\]\(\.\./(\S+?)#L(\d+)", rf"]({site}/\1{line}\2", paper)
        suffix = "md" if "/blob/" in site else "html"
        network = re.sub(r"\]\(([\w./]+)\.md\)", rf"]({site}/docs/\1.{suffix})",
                         network).replace("/docs/../", "/")
    with zipfile.ZipFile(file, "w", zipfile.ZIP_DEFLATED) as packed:
        packed.writestr("__main__.py", MAIN)
        packed.writestr("docs/paper.md", paper)
        packed.writestr("docs/own_network.md", network)
        packed.write(ROOT / "docs/own_node.md", "docs/own_node.md")
        own = ROOT / "learn/own_node"
        for source in [*(own / f"{module}.py" for module in MODULES),
                       *sorted(own.glob("starters/vote.*")), *sorted(own.glob("wire/*.py"))]:
            packed.write(source, source.relative_to(ROOT).as_posix())


if __name__ == "__main__":
    pack(*sys.argv[1:])
