"""The solutions and wrong answers of every bundled lab, with `shardlab test`."""
