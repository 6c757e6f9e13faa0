"""The text of the page of `shardlab sandbox --web`."""

import urllib.request

import pytest
from support.waiting import TIMEOUT, eventually


@pytest.mark.slow
def test_documents_are_labelled_by_the_end_of_their_object_id(start):
    sandbox = start("--web-port", 0)
    client = sandbox.client()
    with client.start_session() as session, session.start_transaction():
        inserted = client.shop.orders.insert_one({}, session=session).inserted_id

    def page():
        with urllib.request.urlopen(sandbox.ready["web"], timeout=TIMEOUT) as response:
            return response.read().decode()

    eventually(lambda: f">…{str(inserted)[-6:]} " in page(), "the document's label")
    assert "$oid" not in page()
