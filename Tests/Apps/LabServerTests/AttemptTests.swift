import Classroom
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import Storage
import Testing

@testable import LabServer

@Suite("Which attempt a page opens")
struct AttemptTests {
    private static let shop = "/labs/sample/shop"

    /// A course of two labs in challenge mode, of which the second requires the first.
    private func siteWithCourse() throws -> Site {
        let course = """
            ---
            title: Retail
            labs:
              - sample/shop
              - { lab: sample/store, requires: [sample/shop] }
            modes: [challenge]
            ---

            Two labs.
            """
        return try Site(files: [
            "courses/retail.md": course, "sample/store.md": Site.lab.replacing("The Shop", with: "The Store"),
        ])
    }

    /// Types lines into a lab, and returns the last page.
    @discardableResult
    private func type(_ lines: String..., on site: Site, at path: String = shop) async throws -> Site.Answer {
        var page = try await site.get(path)
        for line in lines { page = try await site.post(path, ["do": "line", "line": line, "n": page.version]) }
        return page
    }

    private func overview(_ site: Site) throws -> CatalogueOverview {
        try CatalogueOverview(
            LabProvider(LabSearchPath(from: site.folder), store: site.host.store), visitor: .owner("Ann"))
    }

    @Test("A lab has one attempt, with or without its course", arguments: [("", "retail"), ("retail", "")])
    func oneAttempt(first: String, second: String) async throws {
        let site = try siteWithCourse()
        try await type("let a = 41", on: site, at: "\(Self.shop)?mode=challenge&course=\(first)")
        let page = try await type("a + 1001", on: site, at: "\(Self.shop)?mode=challenge&course=\(second)")
        #expect(page.body.contains("1042"))
        #expect(try site.host.store.summaries().map(\.attempt.header.course) == [first])
    }

    @Test("The catalogue's links follow the course's modes and prerequisites")
    func courseRules() async throws {
        let site = try siteWithCourse()
        let rows = try overview(site).sections[0].labs
        let (shop, store) = (rows[0].address.path(), rows[1].address.path())
        #expect(shop == "\(Self.shop)?mode=challenge&course=retail")
        #expect(rows.map(\.requires) == [[], ["The Shop"]])
        #expect(try await site.get("\(Self.shop)?course=retail").status == 403)
        #expect(try await site.get("\(Self.shop)?course=retail&mode=demo").status == 403)
        let locked = try await site.get(store)
        #expect(locked.status == 403)
        #expect(locked.body.contains("Finish &quot;The Shop&quot; first."))
        #expect(try await site.post(store, ["do": "again"]).status == 403)
        let done = try await type("db.items.insertOne({})", ":check", on: site, at: shop)
        #expect(try await site.get(rows[0].address.path("finish")).link("Next lab") == store)
        #expect(!done.body.contains("mode=demo"))
        #expect(try await site.get(store).status == 200)
        let after = try overview(site).sections[0].labs
        #expect(after.map(\.requires) == [[], []])
        #expect(after[0].best?.points == 4)
    }

    @Test("Starting over happens once for each page, and the earlier attempt can be resumed")
    func startOver() async throws {
        let site = try Site()
        let first = try await type("let a = 'first attempt'", on: site)
        let id = try site.host.store.summaries()[0].attempt.id
        let second = try await site.post(Self.shop, ["do": "again", "n": first.version])
        #expect(second.status == 200)
        #expect(!second.body.contains("first attempt"))
        #expect(try await site.post(Self.shop, ["do": "again", "n": first.version]).version == second.version)
        #expect(try site.host.store.summaries().count == 2)
        #expect(try await site.get("/").link("Continue") == nil)
        let others = try await site.host.attempt(AttemptKey(learner: "Ann", lab: "sample/shop")).view().live
        #expect(others.otherAttempts.map(\.id) == [id])

        let resumed = try await site.post(Self.shop, ["do": "resume", "attempt": "\(id)", "n": second.version])
        #expect(resumed.version == first.version)
        let link = try #require(await site.get("/").link("Continue"))
        #expect(try await site.get(link).body.contains("first attempt"))

        #expect(try await site.post(Self.shop, ["do": "again"]).status == 200)
        #expect(try site.host.store.summaries().count == 3)
    }

    @Test("Work of an earlier version that now gives other results opens with its points")
    func replay() async throws {
        let site = try Site()
        let texts = try LabSearchPath(from: site.folder).texts(of: "sample/shop")
        let lab = try #require(texts.edition).lab
        var header = JournalHeader(
            lab, enhancements: [], identity: SessionIdentity(lab: lab.id, learner: "Ann"), mode: .lab)
        header.behaviour -= 1
        let passed = Record(step: 1, points: 4, passed: 1, now: 0, state: Hex64(0), verdicts: nil, refused: nil)
        try site.host.store.append(
            JournalLine(n: 1, at: 0, clock: 0, input: .check, record: passed), after: nil,
            to: site.host.store.begin(header, texts: texts, clock: 0))
        let page = try await site.get(Self.shop)
        #expect(page.body.contains("You keep your points"))
        #expect(page.version == "2")
    }

    @Test("Another learner's attempt cannot be resumed")
    func foreign() async throws {
        let site = try Site()
        _ = try await site.host.attempt(AttemptKey(learner: "Bob", lab: "sample/shop")).view()
        let id = try site.host.store.summaries()[0].attempt.id
        #expect(try await site.post(Self.shop, ["do": "resume", "attempt": "\(id)"]).status == 404)
    }
}
