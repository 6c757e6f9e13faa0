"""The C and Node.js drivers. Each runs a program that writes, reads, commits a transaction and watches for changes."""

import os

from case import HERE, ClientCase

EXPECTED = "read 300\nduplicate 11000\nchanges update delete\n"


class DriverTests(ClientCase):
    def check(self, output):
        self.assertEqual(output, EXPECTED)
        self.assertEqual(list(self.db.items.find({"_id": {"$lt": 3}}).sort("_id")), [{"_id": 0}, {"_id": 1, "sold": True}])

    def test_libmongoc(self):
        flags = self.call("pkg-config", "--cflags", "--libs", "libmongoc-1.0").split()
        self.call("clang", "-Wall", "-Werror", HERE / "shop.c", "-o", "shop", *flags)
        self.check(self.call(self.folder / "shop", self.uri, self.db.name))

    def test_node(self):
        self.check(self.call("node", HERE / "shop.cjs", self.uri, self.db.name, env=os.environ | {"NODE_PATH": "/usr/share/nodejs"}))
