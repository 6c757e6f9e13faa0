"""`shardlab shell --uri` against the sandbox. With --all it also runs against a real cluster."""
