#!/usr/bin/env python3
"""The earlier path of learn/practice/prove.py."""
import pathlib
import runpy
import sys

sys.path[0] = str(pathlib.Path(__file__).resolve().parents[2])
runpy.run_module("learn.practice.prove", run_name="__main__", alter_sys=True)
