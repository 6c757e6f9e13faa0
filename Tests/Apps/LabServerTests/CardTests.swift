import TestSupport
import Testing

@testable import LabServer

@Suite("Replies in cards, and steps that have ended")
struct CardTests {
    private static let path = "/labs/sample/shop"

    private static func lab(_ line: String) -> String {
        """
        ---
        title: The Shop
        difficulty: beginner
        minutes: 5
        modes: [lab]
        sandbox: { shards: 1 }
        ---
        ## Fill it
        ```step
        minutes: 5
        ```
        Look for `price`.
        ```shell
        \(line)
        ```
        Add three items.
        ```shell solution
        db.items.insertMany([{ the: "way" }, {}, {}])
        ```
        ```check points=2 "Items"
        db.items.countDocuments() >= 3   // Add more.
        ```
        ```quiz points=2
        ask: How many dozen eggs?
        answer: 12 * db.items.countDocuments()
        ```
        ```passed
        The shop has {{= db.items.countDocuments()}} items.
        ```
        ## Leave {.reading}
        Close the door.
        """
    }

    /// The first card after some inputs.
    private func card(_ line: String, after inputs: String...) async throws -> String {
        let page = try await Site.page(of: Self.lab(line), after: inputs)
        return String(try #require(page.firstMatch(of: /(?s)id="card-1"(.*?)id="card-2"/)).1)
    }

    @Test func smallDocumentsOfOneShapeBecomeATable() async throws {
        let insert = "db.teas.insertMany([1, 20].map(n => ({ name: '<b>, ' + n, n, sold: ISODate('2025-11-01') })))"
        let card = try await card("db.teas.find()", after: insert, "db.teas.find( );")
        #expect(card.contains("data-reply=\"2\"") && !card.contains("ObjectId"))
        #expect(
            card.contains(#"<tr><td>&lt;b&gt;, 20</td><td class="number">20</td><td>2025-11-01</td></tr>"#), "\(card)")
    }

    @Test func aFieldThatTheCardNamesIsHighlighted() async throws {
        let card = try await card("({ name: 'a: b', sizes: [1, { big: 2 }], price: 3 })", after: ":1")
        #expect(card.ranges(of: "scope=\"row\"").count == 3)
        #expect(card.contains(#"<tr class="mentioned"><th scope="row">price</th>"#))
    }

    @Test(arguments: [
        "[{ a: 1 }, { b: 2 }]", "[{ a: 'x'.repeat(99) }, { a: 1 }]", "[1, 2]", "[]", "'{ a: 1 }, { b }'", "'[ , ]'",
        "'{ : }'", "'x\\n'.repeat(50000)",
    ])
    func otherOutputsStayText(line: String) async throws {
        let card = try await card(line, after: ":1")
        #expect(card.contains("data-reply") && card.contains("<pre") && card.utf8.count < 20_000)
    }

    @Test(arguments: ["db.teas.insertOne({})", "db.teas.insertMany(Array.from({ length: 50 }, () => ({})))", "let n"])
    func anAcknowledgementDoesNotHoldItsCard(line: String) async throws {
        let card = try await card(line, after: ":1")
        #expect(card.contains("data-done") && !card.contains("data-reply"))
    }

    @Test func aFailedCommandGetsNoTickUntilItWorks() async throws {
        let line = "db.teas.insertOne({ _id: 1 })"
        let duplicate = "db.teas.insertOne({ _id: 1, n: 1 })"
        let failed = try await card(line, after: duplicate, ":1")
        #expect(failed.contains("data-failed") && failed.contains("E11000") && !failed.contains("line ran"))
        #expect(try await !card(line, after: duplicate, ":1", ":undo").contains("E11000"))
        let repaired = try await card(line, after: duplicate, ":1", "db.teas.deleteMany({})", line)
        #expect(!repaired.contains("data-failed") && repaired.contains("line ran"))
    }

    @Test func anErrorThatTheLabExpectsIsAReply() async throws {
        let card = try await card("sh.addShard(7)   // fails: string", after: ":1")
        #expect(card.contains("data-reply") && card.contains("takes a string") && !card.contains("data-failed"))
    }

    @Test func aReplyOutlastsTheShellsHistoryAndAReplay() async throws {
        let site = try Site(text: Self.lab("6 * 7000"))
        for (version, line) in ([":1"] + Array(repeating: "1", count: 41)).enumerated() {
            _ = try await site.post(Self.path, ["do": "line", "line": line, "n": "\(version)"])
        }
        let page = try await site.restartedForOwner().get(Self.path).body
        #expect(page.contains("data-reply=\"1\"") && page.contains("42000"))
    }

    @Test func aResultFollowsTheCardThatSettledIt() async throws {
        let quiz = """
            ```quiz points=0
            ask: How many items will there be?
            predict: true
            answer: db.items.countDocuments()
            when: db.items.countDocuments() >= 3
            ```
            """
        let lab = Self.lab("db.items.insertOne({})").replacing("Look for `price`.", with: quiz)
        let page = try await Site.page(of: lab, after: [":1", "db.items.insertMany([{}, {}])"])
        let cards = page.matches(of: /class="step-card" id="([a-z0-9-]+)"/).map(\.1)
        #expect(cards == ["card-1", "card-2", "card-3", "result-1", "card-4"])
    }

    @Test(arguments: [3, 30]) func aCardWaitsWhileItsOptionalGoalIsNotMet(items: Int) async throws {
        let goal = "```goal points=2 \"Few items\"\nvalue: db.items.countDocuments()\nbetter: lower\n```\n"
        let lab = Self.lab("1").replacing("```quiz", with: goal + "```quiz")
        let insert = "db.items.insertMany(Array.from({ length: \(items) }, () => ({})))"
        let page = try await Site.page(of: lab, after: [insert, ":answer \(12 * items)"])
        let marks = try #require(page.firstMatch(of: /id="card-2"([^>]*)>/)).1
        #expect(marks.contains("data-done") && marks.contains("data-reply") == (items > 3))
    }

    @Test func aPassedStepKeepsItsExplanation() async throws {
        let site = try Site(text: Self.lab("1"))
        let lines = ["db.items.insertMany([{}, {}, {}, {}])", ":answer 48", ":check", ":next", "db.items.drop()"]
        for (version, line) in lines.enumerated() {
            _ = try await site.post(Self.path, ["do": "line", "line": line, "n": "\(version)"])
        }
        let page = try await site.get(Self.path + "?step=1").body
        #expect(page.contains("The shop has 4 items.") && !page.contains("how to solve"))
    }

    @Test func givingUpShowsTheSolution() async throws {
        let site = try Site(text: Self.lab("1"))
        let page = try await site.get(Self.path)
        let atOnce = try await site.press("Yes, give up", on: page, headers: ["X-Fetched": "1"])
        #expect(try await site.press("Yes, give up", on: page, headers: ["X-Fetched": "1"]).version == "1")
        _ = try await site.post(Self.path, ["do": "next", "n": "1"])
        for page in [atOnce.body, try await site.get(Self.path + "?step=1").body] {
            for part in ["Step 1 given up", "insertMany", "<strong>36</strong>", "The shop has 3 items."] {
                #expect(page.contains(part), "\(part)")
            }
        }
    }
}
