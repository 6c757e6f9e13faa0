"""The tests of libraries that applications use on top of a driver, unchanged, against the sandbox."""
