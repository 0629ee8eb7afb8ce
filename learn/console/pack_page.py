#!/usr/bin/env python3
"""Packs the files of the console's page into one, see page_files.h.

Usage: pack_page.py FILE... >page.packed

The output has two netstrings for each file: its name, and its contents. The name of
.../page/main.js is "/main.js", and that of .../scenes/x.json is "scenes/x.json".
"""
import pathlib
import re
import sys

for path in sorted(sys.argv[1:]):
    name = re.sub(r"^.*/page(?=/)|^.*(?=scenes/)", "", path)
    for text in name.encode(), pathlib.Path(path).read_bytes():
        sys.stdout.buffer.write(b"%d:%s," % (len(text), text))
