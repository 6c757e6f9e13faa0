"""The page of `shardlab sandbox --web`."""


from support.sandbox import Sandbox

MARKUP = "<img src=x onerror=alert(1)>"


def test_watching(browser, program, assert_accessible):
    """A learner can watch the cluster while their application uses it."""
    with Sandbox(program, "--web") as sandbox:
        learner = browser.person(sandbox.ready["web"], width=1366, height=768)
        learner.open("/")
        assert sandbox.uri in learner.text, f"The page lacks the connection string: {learner.text}"
        client, page = sandbox.client(), learner.page
        for name, count in (MARKUP, 7), ("orders", 321):
            client.admin.command("shardCollection", f"shop.{name}", key={"customer": "hashed"})
            client.shop[name].insert_many({"customer": number} for number in range(count))
        shards = page.locator("#scene-shards")
        held = client.shop.command("collStats", "orders")["shards"]["shard-01"]["count"]
        shards.locator("svg").get_by_text(str(held), exact=True).first.wait_for()

        shards.get_by_role("combobox").select_option(f"shop.{MARKUP}")
        shards.locator("svg").get_by_text(f"shop.{MARKUP[:4]}").first.wait_for()

        sandbox.admin("faults.kill", "shard-02")
        page.locator("#scene-replicas svg").get_by_text("shard-02").first.wait_for()
        sandbox.admin("wait", "15s")
        page.locator("#events li").filter(has_text="primary").first.wait_for()
        assert_accessible(learner, "The live scenes")
        assert not learner.faults, f"The page has errors: {learner.faults}"
        status = page.request.get("/", headers={"Host": "other.example"}).status
        assert status == 421, f"A request for another host name got status {status}."
    page.get_by_text("The sandbox is not responding").wait_for()
