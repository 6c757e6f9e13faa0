"""Shared by all end-to-end tests: the program, its servers, other tools, and waiting."""
