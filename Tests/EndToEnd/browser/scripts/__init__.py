"""Scripts that use Chromium. Run one with `PYTHONPATH=Tests/EndToEnd python -m browser.scripts.NAME`."""
