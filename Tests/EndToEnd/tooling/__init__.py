"""The scripts that build and test ShardLab."""
