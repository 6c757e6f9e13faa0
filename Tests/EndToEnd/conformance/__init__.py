"""Compares ShardLab with the tests of MongoDB's drivers and with a real server. See README.md."""
