#!/usr/bin/env python3
"""The program of //tools:timeline. It runs learn/timeline/timeline.py."""
import pathlib
import runpy
import sys

sys.path[0] = str(pathlib.Path(__file__).resolve().parents[1])
runpy.run_module("learn.timeline.timeline", run_name="__main__", alter_sys=True)
