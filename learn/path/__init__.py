"""The path through the course: table.py orders it, and steps.py reads it."""
