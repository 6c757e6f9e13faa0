"""The servers and platforms of one test."""

from contextlib import ExitStack
from dataclasses import dataclass, field

from support.program import Program

from .lms import Listener, OpenEdX
from .lms.model import Model
from .servers import ShardLab


@dataclass
class World:
    """Whatever it starts is stopped at the end of the test."""

    # Shared with the other tests, each of which has its own platforms.
    server: ShardLab
    program: Program
    stack: ExitStack = field(default_factory=ExitStack)
    platforms: list[Model] = field(default_factory=list)

    @property
    def log(self) -> str:
        """The log of the test's own servers, or else of the shared server."""
        own = self.program.folder / "server.log"
        return own.read_text() if own.exists() else self.server.log

    def start(self, resource):
        started = self.stack.enter_context(resource)
        if isinstance(resource, Model):
            self.platforms.append(resource)
        if isinstance(resource, Model | OpenEdX):
            self.stack.callback(self.unregister, resource)
        return started

    def unregister(self, platform: Model | OpenEdX):
        """Stops the shared server from calling a port that is free again."""
        if number := self.server.platform_number(platform.client_id):
            self.server.lti("remove", number, "--force")

    def own_server(self, **options) -> ShardLab:
        return self.start(ShardLab(self.program, **options))

    def connect(self, platform, server: ShardLab | None = None):
        """Starts a platform, and registers it and a server with each other. Returns both."""
        server = server or self.server
        self.start(platform).install(server.url)
        server.lti("add", *platform.options)
        return platform, server

    def stranger(self) -> Listener:
        """An unregistered address, which must not receive any request."""
        listener = self.start(Listener())

        @self.stack.callback
        def assert_not_called():
            assert [request.target for request in listener.requests] == [], "An unregistered address got requests."

        return listener
