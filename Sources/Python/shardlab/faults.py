"""The methods of `cluster.faults`."""

from collections.abc import Sequence

from .control import Control, Document, Duration

Nodes = str | Sequence[str]


class Faults:
    """Injects faults. Without a duration, a fault lasts until it is ended.

    A node is a member such as "shard-01-b", a replica set such as "shard-01" for its primary, or "mongos".
    """

    def __init__(self, control: Control) -> None:
        self._control = control

    def kill(self, node: str, duration: Duration | None = None) -> None:
        """Kills a process as SIGKILL does. It restarts after the duration."""
        self._call("kill", node, duration)

    def restart(self, node: str) -> None:
        """Starts a process that is down."""
        self._call("restart", node)

    def pause(self, node: str, duration: Duration | None = None) -> None:
        """Pauses a process as SIGSTOP does."""
        self._call("pause", node, duration)

    def slow_disk(self, node: str, factor: float, duration: Duration | None = None) -> None:
        self._call("slowDisk", node, factor, duration)

    def full_disk(self, node: str, duration: Duration | None = None) -> None:
        self._call("fullDisk", node, duration)

    def clock_skew(self, node: str, offset: Duration, duration: Duration | None = None) -> None:
        """Sets a member's wall clock ahead, or back with a negative offset."""
        self._call("clockSkew", node, offset, duration)

    def packet_loss(self, nodes: Nodes, others: Nodes, rate: float, duration: Duration | None = None) -> None:
        """Drops a fraction of the messages between two groups, in both directions."""
        self._call("packetLoss", nodes, others, rate, duration)

    def partition(self, nodes: Nodes, others: Nodes, duration: Duration | None = None) -> None:
        self._call("partition", nodes, others, duration)

    def one_way_partition(self, senders: Nodes, receivers: Nodes, duration: Duration | None = None) -> None:
        self._call("oneWayPartition", senders, receivers, duration)

    def isolate(self, node: str, duration: Duration | None = None) -> None:
        """Separates a node from all others, and from the clients."""
        self._call("isolate", node, duration)

    def lose_config_majority(self, duration: Duration | None = None) -> None:
        """Kills a majority of the config servers."""
        self._call("loseConfigMajority", duration)

    def heal(self) -> None:
        """Ends all partitions and packet loss."""
        self._call("heal")

    def clear(self) -> None:
        """Ends all faults and restarts killed processes."""
        self._call("clear")

    def active(self) -> list[Document]:
        faults: list[Document] = self._control.send("faults.list")["result"]
        return faults

    def _call(self, name: str, *arguments: object) -> None:
        self._control.send(f"faults.{name}", *arguments)
