"""Compares the playground's simulated cluster with real servers: see README.md."""
