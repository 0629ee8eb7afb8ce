"""The playground against real servers: see README.md."""
