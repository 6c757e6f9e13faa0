"""Learning platforms on loopback: Open edX's own code, and a model of what Canvas and Moodle are documented to do."""

from .canvas import Canvas
from .client import Client
from .edx import OpenEdX
from .listener import Listener
from .moodle import Moodle

__all__ = ["Canvas", "Client", "Listener", "Moodle", "OpenEdX"]
