#!/usr/bin/env python3
"""Forwards to learn/practice/prove.py, because earlier releases documented this path."""
import pathlib
import runpy
import sys

sys.path[0] = str(pathlib.Path(__file__).resolve().parents[2])
runpy.run_module("learn.practice.prove", run_name="__main__", alter_sys=True)
