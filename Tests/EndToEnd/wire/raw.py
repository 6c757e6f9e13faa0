"""A client of MongoDB's wire protocol that sends exactly the bytes that a test asks for."""

import contextlib
import select
import socket
import struct
import zlib
from typing import NamedTuple

import bson
from support.waiting import TIMEOUT

OP_REPLY, OP_QUERY, OP_COMPRESSED, OP_MSG = 1, 2004, 2012, 2013
CHECKSUM, MORE_TO_COME, EXHAUST = 1, 2, 1 << 16


class Reply(NamedTuple):
    id: int
    response_to: int
    op_code: int
    flags: int
    document: dict


def frame(op_code, payload, request_id=1):
    return struct.pack("<iiii", 16 + len(payload), request_id, 0, op_code) + payload


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = (crc >> 1) ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def message(command, database="admin", flags=0, request_id=1, **sequences):
    """OP_MSG. The documents of sequences are dictionaries or bytes."""
    payload = struct.pack("<IB", flags, 0) + bson.encode({**command, "$db": database})
    for name, documents in sequences.items():
        section = name.encode() + b"\0" + b"".join(d if isinstance(d, bytes) else bson.encode(d) for d in documents)
        payload += struct.pack("<Bi", 1, 4 + len(section)) + section
    if not flags & CHECKSUM:
        return frame(OP_MSG, payload, request_id)
    covered = frame(OP_MSG, payload + bytes(4), request_id)[:-4]
    return covered + struct.pack("<I", crc32c(covered))


def query(command):
    return frame(OP_QUERY, bytes(4) + b"admin.$cmd\0" + struct.pack("<ii", 0, -1) + bson.encode(command))


def compressed(original, claimed=None):
    size = len(original) - 16 if claimed is None else claimed
    return frame(OP_COMPRESSED, original[12:16] + struct.pack("<iB", size, 2) + zlib.compress(original[16:]))


class Connection:
    def __init__(self, sandbox, port=None):
        self.sandbox = sandbox
        self.socket = socket.create_connection(("127.0.0.1", port or sandbox.port), TIMEOUT)

    def send(self, data):
        self.socket.sendall(data)

    def _read(self, count):
        data = bytearray()
        while len(data) < count:
            part = self.socket.recv(count - len(data))
            if not part:
                raise ConnectionResetError("closed by the server")
            data += part
        return bytes(data)

    def receive(self):
        length, reply_id, response_to, op_code = struct.unpack("<iiii", self._read(16))
        payload = self._read(length - 16)
        if op_code == OP_COMPRESSED:
            payload = zlib.decompress(payload[9:])
        document = bson.decode(payload[20 if op_code == OP_REPLY else 5 :])
        return Reply(reply_id, response_to, op_code, int.from_bytes(payload[:4], "little"), document)

    def exchange(self, data):
        self.send(data)
        return self.receive()

    def run(self, command, database="admin", **sequences):
        return self.exchange(message(command, database, **sequences)).document

    def is_closed(self):
        """Waits until the server closes the connection or sends something."""
        try:
            return self.socket.recv(1) == b""
        except ConnectionError:
            return True

    def is_silent(self):
        """Whether nothing has arrived after a second on the sandbox's clock."""
        with contextlib.closing(Connection(self.sandbox)) as other:
            # The first ping lets the server read what was sent here, and the second lets it write a reply.
            for command in ({"ping": 1}, {"shardlab": "wait", "arguments": ["1s"]}, {"ping": 1}):
                assert other.run(command)["ok"]
        return not select.select([self.socket], [], [], 0)[0]

    def close(self):
        self.socket.close()
