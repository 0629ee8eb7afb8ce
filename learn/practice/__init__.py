"""The exercises and experiments of ./practice. prove.py tests the exercises.

In an exercise, the learner writes a few functions of a stage, in the directory mine/. The course
supplies the rest of the program. exercises/README.md describes an exercise's files.
"""
