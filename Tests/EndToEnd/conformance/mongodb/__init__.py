"""The same commands on a real MongoDB and on the sandbox."""
