"""What the bundled labs say and show, checked in the sandbox and on the real software."""
