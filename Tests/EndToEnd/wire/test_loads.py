"""What a driver sees of a load."""

import pytest
from pymongo.errors import ExecutionTimeout


def test_diagnostics_show_queries(sandbox, client):
    orders = client.shop.orders
    orders.insert_many({"parcel": number} for number in range(2_000))
    query = {"name": "Track", "rate": 5_000, "filter": {"parcel": "$$doc.parcel"}}
    sandbox.admin(
        "load.start",
        {
            "name": "shop",
            "namespace": "shop.orders",
            "clients": 200,
            "queries": [query],
        },
    )
    sandbox.admin("wait", "10s")

    operations = list(
        client.admin.aggregate([{"$currentOp": {}}, {"$match": {"appName": "shop"}}])
    )
    assert 190 < len(operations) <= 200
    assert {(op["planSummary"], op["command"]["comment"]) for op in operations} == {
        ("COLLSCAN", "Track")
    }
    status = client.admin.command("serverStatus")
    assert status["connections"]["current"] > 200
    assert status["opcounters"]["query"] > 15_000
    with pytest.raises(ExecutionTimeout):
        orders.find_one(max_time_ms=20)
    client.shop.command("profile", 0, slowms=20)
    sandbox.admin("wait", "2s")
    assert '"appName":"shop"' in client.admin.command("getLog", "global")["log"][-1]

    orders.create_index("parcel")
    sandbox.admin("wait", "10s")
    assert orders.find_one(max_time_ms=20)
    [index] = orders.aggregate([{"$indexStats": {}}, {"$match": {"name": "parcel_1"}}])
    assert index["accesses"]["ops"] >= 40_000
