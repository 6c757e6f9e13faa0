"""The C and Node.js drivers. Each runs a program that writes, reads, commits a transaction and watches for changes."""

from pathlib import Path

from support.tools import missing, require_libmongoc

HERE = Path(__file__).parent
NODE_MODULES = Path("/usr/share/nodejs")


def assert_shop_ran(output, db):
    assert output == "read 300\nduplicate 11000\nchanges update delete\n"
    assert list(db.items.find({"_id": {"$lt": 3}}).sort("_id")) == [{"_id": 0}, {"_id": 1, "sold": True}]


def test_libmongoc(cluster, db, call, tmp_path):
    require_libmongoc()
    flags = call("pkg-config", "--cflags", "--libs", "libmongoc-1.0").split()
    call("clang", "-Wall", "-Werror", HERE / "shop.c", "-o", "shop", *flags)
    assert_shop_ran(call(tmp_path / "shop", cluster.uri, db.name), db)


def test_node(cluster, db, call):
    if not (NODE_MODULES / "mongodb").exists():
        missing("node-mongodb")
    assert_shop_ran(call("node", HERE / "shop.cjs", cluster.uri, db.name, NODE_PATH=str(NODE_MODULES)), db)
