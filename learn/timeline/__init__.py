"""Traces as a space-time diagram: docs/traces.md. timeline.py is the program."""
