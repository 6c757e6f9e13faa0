"""Puzzles at a terminal, in a browser, in a class and in an exam."""
