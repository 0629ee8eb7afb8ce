"""The levels: browser puzzles in which the player is a cluster's network. See README.md.

`./play levels` runs serve.py.
"""
