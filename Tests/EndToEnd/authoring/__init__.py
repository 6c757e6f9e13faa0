"""Converting tutorials, the findings of `shardlab test`, recorded outputs and test files."""
