"""A loopback proxy that records commands, and can drop or withhold a reply."""

import contextlib
import socket
import struct
import threading

import bson

OP_MSG = 2013
HANDSHAKE = {"hello", "isMaster", "ismaster"}


class Proxy:
    """The first reply to a command named `lose` is replaced by a closed connection; those to `hold` never arrive."""

    def __init__(self, port, lose=None, hold=None):
        self.target, self.lose, self.hold = port, lose, hold
        self.commands = []
        self.holding = threading.Event()
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]

    def __enter__(self):
        threading.Thread(target=self.accept, daemon=True).start()
        return self

    def __exit__(self, *_):
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def named(self, name):
        return [command for command in self.commands if next(iter(command)) == name]

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.serve, args=[self.listener.accept()[0]], daemon=True).start()

    def serve(self, client):
        with (
            client,
            socket.create_connection(("127.0.0.1", self.target)) as server,
            contextlib.suppress(OSError, struct.error),
        ):
            while True:
                request, name = read(client), None
                if struct.unpack_from("<i", request, 12)[0] == OP_MSG:
                    command = bson.decode(request[21 : 21 + struct.unpack_from("<i", request, 21)[0]])
                    name = next(iter(command))
                    if name not in HANDSHAKE:
                        self.commands.append(command)
                server.sendall(request)
                reply = read(server)
                if name and name == self.lose:
                    self.lose = None
                    return
                if name and name == self.hold:
                    self.holding.set()
                else:
                    client.sendall(reply)


def read(connection):
    head = connection.recv(4, socket.MSG_WAITALL)
    return head + connection.recv(struct.unpack("<i", head)[0] - 4, socket.MSG_WAITALL)
