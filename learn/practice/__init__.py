"""./practice: the exercises. practice.py is the program, and prove.py tests the exercises."""
