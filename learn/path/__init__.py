"""The path: the order of the course's steps. table.py defines it, and practice.py follows it."""
import sys

if sys.version_info < (3, 9):
    sys.exit("This needs Python 3.9 or later.")
