"""Traces as a space-time diagram: docs/traces.md. timeline.py is the program."""
import sys

if sys.version_info < (3, 9):
    sys.exit("This needs Python 3.9 or later.")
