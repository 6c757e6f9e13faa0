"""The test suite of pymongo, unchanged, against the sandbox."""
