"""What ShardLab provides to editors and CI, checked with third-party tools."""
