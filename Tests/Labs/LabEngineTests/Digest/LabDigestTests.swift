import LabFormat
import Testing

@testable import LabEngine

@Suite("The two hashes of a lab")
struct LabDigestTests {
    private static let text = LabPlanTests.text

    private func hashes(_ text: String) throws -> (logic: String, text: String) {
        let lab = try Sample.lab(text)
        return (LabDigest.logic(lab), LabDigest.text(lab, enhancements: []))
    }

    @Test(
        "Editing prose changes only the text hash",
        arguments: [
            ("What it is about", "What this is about"), ("title: A Sample", "title: One Sample"),
            ("## Fill the shop", "## Fill the shop"), ("\"Filled\"", "\"Full\""),
            ("Insert one item.", "Insert exactly one item."), ("## Fill the shop", "## The shop"),
        ])
    func prose(old: String, new: String) throws {
        let before = try hashes(Self.text)
        let after = try hashes(Self.text.replacing(old, with: new))
        #expect(before.logic == after.logic)
        #expect((before.text == after.text) == (old == new))
    }

    @Test(
        "Anything that affects verdicts or points changes the logic hash",
        arguments: [
            ("== 1", "== 2"), ("points=8", "points=7"), ("shards: 2", "shards: 3"),
            ("database: shop", "database: store"), ("int: [10, 40]", "int: [10, 50]"), ("{{challenge: fast", "{{fast"),
            ("print(\"c\")", "print(\"d\")"), ("shop.properties", "my.properties"),
        ])
    func logic(old: String, new: String) throws {
        let changed = Self.text.replacing(old, with: new).replacing(
            "points: 10", with: new == "points=7" ? "points: 9" : "points: 10")
        #expect(try hashes(Self.text).logic != hashes(changed).logic)
    }

    @Test("Hints, comments and white space in a check do not change the logic hash")
    func comments() throws {
        let changed =
            Self.text.replacing(
                "db.items.countDocuments() == 1 ", with: "  // A note.\n  db.items.countDocuments() == 1 ")
            + "\n\n```hint\nInsert it.\n```\n"
        #expect(try hashes(Self.text).logic == hashes(changed).logic)
    }

    @Test("The steps that changed are named")
    func changedSteps() throws {
        let (lab, changed) = (try Sample.lab(Shop.text), try Sample.lab(Shop.text.replacing("== 3 ", with: "== 4 ")))
        #expect(LabDigest.changedSteps(of: changed, since: lab) == [1])
        #expect(LabDigest.changedSteps(of: lab, since: lab) == [])
    }
}
