"""A simulated MongoDB cluster for tests."""

from .cluster import Cluster
from .control import CommandError, Document, Duration, SandboxError
from .faults import Faults

__all__ = ["Cluster", "CommandError", "Document", "Duration", "Faults", "SandboxError"]
