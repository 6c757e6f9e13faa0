"""Unchanged MongoDB clients against the sandbox. With --all they also run against a real cluster."""
