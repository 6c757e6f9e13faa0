import LabEngine
import LabSites
import Storage
import Testing

@testable import LabHosting
@testable import LabServer

@Suite("The free sandbox")
struct FreeSandboxTests {
    @Test("Each starting point shows its scene, and its lines run", arguments: StartingPoint.all.map(\.name))
    func startingPoint(name: String) async throws {
        let site = try Site()
        let path = "/sandbox?start=\(name)"
        let page = try await site.get(path)
        let point = try #require(StartingPoint.named(name))
        #expect(page.body.contains("data-scene=\"\(point.scene ?? name)\""))
        let lab = point.labID
        var session = try await site.host.attempt(AttemptKey(learner: "Ann", lab: lab)).view().live.session
        #expect(!session.step.commands.isEmpty)
        for command in session.step.commands {
            for effect in session.handle(.runShown(command.number)) {
                switch effect {
                case .error, .failed, .refused: Issue.record("Line \(command.number): \(effect)")
                default: break
                }
            }
        }
    }

    @Test("The index scene draws the learner's find")
    func indexScene() async throws {
        let site = try Site()
        let page = try await site.type(
            "db.c.insertMany([{ a: 1 }, { a: 2 }]); db.c.find({ a: 2 })", at: "/sandbox?start=index")
        #expect(page.body.contains("2 documents read to return 1"))
    }

    @Test("A query that reaches one shard only because it has all chunks is not shown as targeted")
    func untargetedQuery() async throws {
        let site = try Site()
        let path = "/sandbox?start=transactions&scene=shards"
        try await site.type("sh.shardCollection('shop.c', { a: 1 }); db.c.insertOne({ a: 1, b: 1 })", at: path)
        let page = try await site.type("db.c.find({ b: 1 })", at: path)
        #expect(page.body.contains("The query is not targeted"))
        #expect(!page.body.contains("Shards asked"))
        #expect(try await site.type("db.c.find({ a: 1 })", at: path).body.contains("Shards asked"))
    }

    @Test("Another view shows the same cluster, with its queries")
    func otherView() async throws {
        let site = try Site()
        #expect(try await site.get("/sandbox?start=index").body.contains("start=index&amp;scene=shards"))
        #expect(try await site.get("/sandbox?start=index&scene=shards").body.contains(">100 queries/s<"))
    }

    @Test("A class server compares shard keys only on the bundled sample")
    func noUploadsInAClass() async throws {
        let site = try Site(learner: nil, access: .personalLinks(hostNames: []))
        let ann = try await site.join("Ann")
        let page = try await site.get("/keys?key=tenant&size=9GB&rehearse=%7B%20tenant:%201%20%7D", headers: ann)
        #expect(!page.body.contains("Rehears"))
        #expect(page.body.contains("Open in the sandbox"))
        #expect(!page.body.contains(KeysRoutes.uploadPath))
        #expect(!site.site.router().rules.keys.contains { $0.path == KeysRoutes.uploadPath })
    }

    @Test("It belongs to one learner, can be undone and reset, and leaves no trace in the store or the catalogue")
    func isolation() async throws {
        let site = try Site(learner: nil, access: .personalLinks(hostNames: []))
        let (ann, bob) = (try await site.join("Ann"), try await site.join("Bob"))
        let (path, count) = ("/sandbox?start=cloud", "'found ' + files.list().length * 1001")
        func found(_ headers: [String: String]) async throws -> Substring? {
            try await site.type(count, at: path, headers: headers).body.matches(of: /found (\d+)/).last?.1
        }
        let before = try #require(await found(ann))
        try await site.type("files.write('a.txt', 'a')", at: path, headers: ann)
        #expect(try await found(ann) != before)
        #expect(try await found(bob) == before)
        try await site.type(":undo", at: path, headers: ann)
        #expect(try await found(ann) == before)
        try await site.type("files.write('a.txt', 'a')", at: path, headers: ann)
        _ = try await site.post(path, ["do": "again"], headers: ann)
        #expect(try await found(ann) == before)
        #expect(try site.host.store.summaries().isEmpty)
        #expect(try await site.get("/", headers: ann).link("Continue") == nil)
    }

    @Test("It is replayed after it was evicted from memory")
    func eviction() async throws {
        let site = try Site()
        try await site.type("const kept = 4321", at: "/sandbox?start=cloud")
        let lab = try #require(StartingPoint.named("cloud")).labID
        #expect(site.host.attempt(AttemptKey(learner: "Ann", lab: lab)).slot.evict() > 0)
        #expect(try await site.type("'is ' + (kept + 1)", at: "/sandbox?start=cloud").body.contains("is 4322"))
    }

    @Test("It has no tasks, points or submission")
    func noLab() async throws {
        let site = try Site()
        let page = try await site.type(":check", at: "/sandbox?start=cloud")
        #expect(page.body.contains("only available in a lab"))
        for text in ["value=\"check\"", "value=\"next\"", "0 points", "/submission", "/finish"] {
            #expect(!page.body.contains(text), "\(text)")
        }
        #expect(try await site.get("/sandbox?start=nothing").status == 404)
    }
}
