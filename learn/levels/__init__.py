"""./play levels: see README.md. serve.py is the command."""
