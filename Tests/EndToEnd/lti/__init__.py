"""LTI, against Open edX's platform code and against models of Canvas and Moodle."""
