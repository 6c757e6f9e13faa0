"""The pages in Chromium, used as learners and instructors use them."""
