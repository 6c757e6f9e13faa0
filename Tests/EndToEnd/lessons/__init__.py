"""Runs what the bundled labs say about real software on that software, with shortened times."""
