"""Keeps `python3 -m learn.practice.practice` working; the program is learn/path/practice.py."""
import runpy

runpy.run_module("learn.path.practice", run_name="__main__")
