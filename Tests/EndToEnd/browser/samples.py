"""Servers, labs and images for tests and scripts."""

import struct
import tarfile
import zlib
from pathlib import Path

from support.paths import LAB_IDS, ROOT
from support.program import Program
from support.server import Server

SHARED = ("--host", "127.0.0.1")
TRAFFIC = 'traffic.service("web", { servers: 10, time: "5ms" }); traffic.start("users", { to: "web", rate: 1000 })'
ENDLESS = f'db.items.insertOne({{ stopped: true }}); {TRAFFIC}; wait("7d")'
MOMENTS_LAB = Path(__file__).with_name("moments-lab.md").read_text()
LAB = """---
title: The shop
difficulty: beginner
minutes: 5
modes: [lab, demo]
sandbox: { shards: 2 }
---

A shop.

## Fill it

```step
minutes: 5
points: 4
```

Insert one item.

```shell
db.items.insertOne({ _id: {{"tea" | what is sold}} })
```

```check "An item"
db.items.countDocuments() == 1   // There must be exactly one item.
```

```hint
Insert it.
```

```shell wrong "two items" fails="An item"
db.items.insertMany([{ _id: 1 }, { _id: 2 }])
```
"""


def serve(program: Program, *options: object, workers: int = 1, opens_class: bool = True) -> Server:
    """The server stores its data in the folder `data`. Each worker takes as long to start as the server itself."""
    return Server(program, "serve", "--data-dir", program.folder / "data", "--workers", workers, *options,
                  opens_class=opens_class)


def bundled_labs() -> list[str]:
    return list(LAB_IDS)


def write_lab(folder: Path, text: str, name: str = "first") -> Path:
    """Saves the text as a lab of the topic shop."""
    file = folder / f"labs/shop/{name}.md"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    return file


def write_released_lab(folder: Path, lab: str) -> None:
    """Saves a lab and its topic's images as they were in 0.7.0. In this folder, they hide the bundled edition."""
    with tarfile.open(ROOT / "Sources/Labs/CEmbeddedLabs/released/0.7.0.tar.gz") as archive:
        for entry in archive:
            if entry.isfile() and entry.name.startswith((f"{lab}.md", f"{Path(lab).parent}/images/")):
                file = folder / "labs" / entry.name
                file.parent.mkdir(parents=True, exist_ok=True)
                file.write_bytes(archive.extractfile(entry).read())


def png(width: int, height: int) -> bytes:
    def chunk(kind: bytes, data: bytes) -> bytes:
        return struct.pack(">I", len(data)) + kind + data + struct.pack(">I", zlib.crc32(kind + data))

    header = chunk(b"IHDR", struct.pack(">IIBBBBB", width, height, 8, 0, 0, 0, 0))
    return (
        b"\x89PNG\r\n\x1a\n" + header + chunk(b"IDAT", zlib.compress(bytes((width + 1) * height))) + chunk(b"IEND", b"")
    )
