"""./practice hunt: the learner writes the tests. hunts.py is the command."""
