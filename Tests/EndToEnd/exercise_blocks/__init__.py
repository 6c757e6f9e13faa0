"""The `exercise` blocks of a lab at a terminal, in a class and in handouts, without a browser."""
