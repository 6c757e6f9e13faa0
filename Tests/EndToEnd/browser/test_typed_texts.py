"""Texts that would change the page if they were taken for more than texts."""

from abilities import World, ability, expect

SLY = "<script>alert(1)</script><img src=x onerror=alert(2)>\"'&amp;\u202egnp.exe\u2066"


@ability("type markup, quotes and characters that change the direction, and read them as text")
def markup(world: World):
    with world.site("--host", "127.0.0.1") as site:
        person = world.person(site, SLY[:60])
        expect("<script>alert(1)</script>" in person.text, "A name with markup does not stand on the page as text.")
        person.open("/labs/scale-out/overview")
        person.type(f"db.items.insertOne({{ _id: {SLY!a} }})")
        person.type("db.items.findOne()")
        person.type(SLY)
        person.page.reload()
        expect(person.text.count("<script>alert(1)</script>") >= 3, "A document or a command does not stand there as text.")
        expect("\u202e" not in person.page.content(), "A character that turns the text around is on the page.")
        expect(person.page.locator("body script, img, [onerror]").count() == 0, "Typed markup became a part of the page.")
        faults = [fault for fault in person.faults if "400" not in fault]
        expect(not faults, f"The page has faults: {faults}")
