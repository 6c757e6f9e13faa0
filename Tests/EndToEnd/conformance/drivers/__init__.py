"""The unified tests of MongoDB's drivers, translated for the shell."""
