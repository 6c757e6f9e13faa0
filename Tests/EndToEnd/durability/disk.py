"""A folder on a disk that keeps what was synced, and may lose any other write when the power fails."""

import collections
import dataclasses
import itertools
import random
from pathlib import Path

SECTOR = 512


@dataclasses.dataclass(frozen=True)
class Operation:
    """`name` is a file's name, or empty for the folder; `position` is an offset, or the new size for `truncate`."""

    kind: str
    name: str
    position: int
    data: bytes


def read_log(path: Path) -> list[Operation]:
    """Reads the records of filelog.c: a line with the fields, then the data."""
    operations = []
    with path.open("rb") as log:
        while line := log.readline():
            kind, name, position, length = line.decode().rstrip("\n").split("\t")
            operations.append(Operation(kind, name, int(position), log.read(int(length))))
    return operations


class Disk:
    """Files are identified by numbers, like inodes, because a name and a file's content are synced separately."""

    def __init__(self):
        self.printed = b""
        self.numbers: dict[str, int] = {}
        self.count = 0
        self.synced_numbers: dict[str, int] = {}
        self.synced_contents = collections.defaultdict(bytes)
        self.unsynced_names: list[dict[str, int | None]] = []
        self.unsynced_writes = collections.defaultdict(list)

    def apply(self, operation: Operation):
        name = operation.name
        match operation.kind:
            case "print":
                self.printed += operation.data
            case "create":
                self.count += 1
                self.rename({name: self.count})
            case "delete":
                self.rename({name: None})
            case "rename":
                self.rename({name: None, operation.data.decode(): self.numbers[name]})
            case "write" | "truncate":
                self.unsynced_writes[self.numbers[name]].append(operation)
            case "sync" if name:
                number = self.numbers[name]
                self.synced_contents[number] = written(
                    self.synced_contents[number], self.unsynced_writes.pop(number, []))
            case "sync":
                self.synced_numbers = dict(self.numbers)
                self.unsynced_names = []

    def rename(self, change: dict[str, int | None]):
        self.numbers = renamed(self.numbers, change)
        self.unsynced_names.append(change)

    def contents(self) -> dict[str, bytes]:
        """The files as programs see them while the power is on."""
        return {
            name: written(self.synced_contents[number], self.unsynced_writes[number])
            for name, number in self.numbers.items()
        }

    def after_power_failure(self, generator: random.Random) -> dict[str, bytes]:
        """What was synced, with none, some or all of the later changes.

        File systems persist directory changes in order, and sectors in any order.
        """
        share = generator.choice([0, 0.5, 1])
        numbers = self.synced_numbers
        for change in self.unsynced_names:
            if generator.random() >= share:
                break
            numbers = renamed(numbers, change)
        files = {}
        for name, number in numbers.items():
            sectors = [part for write in self.unsynced_writes[number] for part in split(write)]
            kept = [part for part in sectors if generator.random() < share]
            files[name] = written(self.synced_contents[number], kept)
        return files


def renamed(numbers: dict[str, int], change: dict[str, int | None]) -> dict[str, int]:
    return {name: number for name, number in (numbers | change).items() if number is not None}


def written(content: bytes, operations: list[Operation]) -> bytes:
    content = bytearray(content)
    for operation in operations:
        position = operation.position
        content.extend(bytes(max(0, position - len(content))))
        if operation.kind == "truncate":
            del content[position:]
        else:
            content[position:position + len(operation.data)] = operation.data
    return bytes(content)


def split(write: Operation) -> list[Operation]:
    """The sectors of a write, each of which a disk writes atomically."""
    if write.kind == "truncate":
        return [write]
    start, end = write.position, write.position + len(write.data)
    borders = [start, *range(start - start % SECTOR + SECTOR, end, SECTOR), end]
    return [
        dataclasses.replace(write, position=first, data=write.data[first - start:last - start])
        for first, last in itertools.pairwise(borders)
    ]
