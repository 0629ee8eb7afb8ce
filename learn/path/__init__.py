"""The path: the order of the course's steps. table.py defines it, and practice.py follows it."""
