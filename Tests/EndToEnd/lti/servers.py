"""ShardLab's side: a server with a small lab of its own, and a load balancer."""

import itertools
import json
from http.client import HTTPConnection
from urllib.parse import urlsplit

from support.program import Program
from support.server import Server
from support.waiting import TIMEOUT

from .lms import Listener
from .lms.listener import Request, Response

LAB = "test/items"
HEAD = """---
title: "{title}"
difficulty: beginner
minutes: 20
modes: [lab]
sandbox: {{ shards: 1 }}
database: shop
---
"""
STEP = """
## Add item {number}

```step
minutes: 5
points: 5
```

```check points=5 "Item {number} is stored"
db.items.countDocuments() >= {number}   // Insert another item.
```

```shell solution
db.items.insertOne({{}})
```
"""


def lab_text(title: str) -> str:
    """Four steps of five points."""
    return HEAD.format(title=title) + "".join(STEP.format(number=number) for number in range(1, 5))


class ShardLab(Server):
    """`shardlab serve`. Servers in the same folder share their store and their log."""

    def __init__(self, program: Program, public_url: str | None = None, store: str | None = None):
        self.public_url = public_url
        self.store = ["--store", store] if store else ["--data-dir", program.folder / "data"]
        reach = ["--public-url", public_url] if public_url else ["--host", "127.0.0.1"]
        super().__init__(program, "serve", "--workers", 1, *self.store, *reach, log_file=program.folder / "server.log")
        lab = program.folder / f"labs/{LAB}.md"
        if not lab.exists():
            lab.parent.mkdir(parents=True)
            lab.write_text(lab_text("Four items"))

    @property
    def url(self) -> str:
        return (self.public_url or self.address).rstrip("/")

    def lti(self, *arguments: str) -> str:
        return self.program.output("lti", *arguments, *self.store)

    def platform_number(self, client_id: str) -> str | None:
        platforms = json.loads(self.lti("list", "--json"))["platforms"]
        return next((str(platform["id"]) for platform in platforms if platform["clientID"] == client_id), None)


class Balancer(Listener):
    """Sends each request to the next server that is running."""

    def __init__(self):
        super().__init__(self.forward, host="127.0.0.1")
        self.servers: list[ShardLab] = []
        # The path of each request, and the server that got it.
        self.routed: list[tuple[str, ShardLab]] = []
        self.turns = itertools.count()

    def forward(self, request: Request) -> Response:
        running = [server for server in self.servers if server.is_running]
        if not running:
            return Response("No server is running.", 503)
        # A platform fetches the keys at any time, which must not advance the round robin.
        server = running[0 if request.path == "/lti/jwks" else next(self.turns) % len(running)]
        self.routed.append((request.path, server))
        connection = HTTPConnection(urlsplit(server.address).netloc, timeout=TIMEOUT)
        try:
            connection.request(request.method, request.target, request.body or None, dict(request.headers))
            answer = connection.getresponse()
            names = {name.title() for name in answer.headers} - {"Content-Length", "Transfer-Encoding", "Connection"}
            return Response(answer.read(), answer.status, {name: answer.headers.get_all(name) for name in names})
        except ConnectionError:
            return Response("The server has stopped.", 502)
        finally:
            connection.close()
