"""Query exercises at a terminal, in a class and in handouts, without a browser."""
