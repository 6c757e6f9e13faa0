"""The README and the pages in Docs."""
