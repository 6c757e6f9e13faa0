import Classroom
import LabHosting
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

@Suite("The read-only page of a learner's attempt")
struct ReviewTests {
    private let lab = SmallClass.lab

    @Test("It shows the attempt after any input, marks errors and help, and changes nothing")
    func stepping() async throws {
        let group = try await SmallClass()
        let (site, learner) = (group.site, group.first)
        let page = try await site.type(
            "nope('<u>')", ":solution", "wait('5s')", "db.items.insertOne({ _id: 1 })", ":check", at: lab,
            headers: learner.headers)
        let stored = try site.host.store.summaries()

        let last = try await group.work(of: learner).body
        #expect(last.contains("Input 5 of 5") && last.contains("Step 1 passed") && last.contains("Learner &lt;i"))
        let tags = last.matches(of: /<\/(?:code|span)> <span class="tag \w+">(\w+)/).map(\.1)
        #expect(tags == ["error", "solution", "passed"])
        #expect(!last.contains("<form") && !last.contains("<u>") && !last.contains("href=\"/labs/"))
        let earlier = try await group.work(of: learner, "?input=3").body
        #expect(earlier.contains("0 of 1 done") && !earlier.contains("id=\"exchange-4\""))
        #expect(try await group.work(of: learner, "/film?input=3").body.contains("class=\"frame\""))
        #expect(try await group.work(of: learner, "?input=3&run=0&frame=1").body.contains("time-chart"))
        #expect(try await group.work(of: learner, "/output?input=4&n=4").body.contains("acknowledged"))
        #expect(try await group.work(of: learner, "?input=-1").body.contains("Before the first input"))
        #expect(try await !group.work(of: learner, "?names=hidden").body.contains("Learner &lt;i"))

        #expect(try site.host.store.summaries() == stored)
        let next = try await site.post(lab, ["do": "line", "line": "2", "n": page.version], headers: learner.headers)
        #expect(next.status == 200)
        #expect(try await group.work(of: learner).body.contains("Input 6 of 6"))
    }

    @Test("Staff see the risks of a passed step as the learner does, with names as text")
    func risks() async throws {
        let accepting = SampleLab.shop.replacing("points: 4", with: "points: 4\naccepts: { empty-key-field: A test. }")
        let group = try await SmallClass(adding: ["sample/shop.md": accepting])
        let own = try await group.site.type(
            "sh.shardCollection('x.y', { '<u>*a*': 1 }); db.getSiblingDB('x').y.insertOne({})",
            "db.items.insertOne({ _id: 1 })", ":check", at: lab, headers: group.first.headers)
        for page in [own, try await group.work(of: group.first)] {
            #expect(page.body.contains("Before you do this at work</h4><ul><li>No document of x.y"))
            #expect(page.body.contains("field &quot;&lt;u&gt;*a*&quot;."))
        }
    }

    @Test("It leads to every attempt and mode, and starts none")
    func attempts() async throws {
        let group = try await SmallClass()
        let (site, learner) = (group.site, group.first)
        try await group.ask("Where do I start?")
        let empty = try await group.work(of: learner).body
        #expect(empty.contains("has not started") && empty.contains("Where do I start?"))
        #expect(try site.host.store.summaries().isEmpty)

        try await site.type("'graded'", at: lab, headers: learner.headers)
        try await site.type("'challenged'", at: lab + "?mode=challenge", headers: learner.headers)
        let latest = try await group.work(of: learner)
        #expect(latest.body.contains("challenged") && latest.body.contains("action=\"\(group.path)/help/"))
        #expect(try await !group.work(of: learner, "?names=hidden").body.contains("Where do I start?"))
        let other = try #require(latest.link("Lab mode, attempt 1 "))
        #expect(try await site.get(other, headers: group.assistant.headers).body.contains("'graded'"))
    }

    @Test("The learner, the attempt and the lab must belong to the class")
    func boundaries() async throws {
        let group = try await SmallClass(deadlines: ["sample/shop": nil])
        let other = try group.classes.addClass(named: "Other", labs: ["sample/shop"])
        let stranger = try await SmallClass.add("Stranger", as: .learner, to: other, on: group.site)
        try await group.site.type("1", at: lab, headers: stranger.headers)
        let foreign = try #require(group.site.host.store.summaries().first).attempt.id
        for part in ["", "/film", "/output"] {
            #expect(try await group.work(of: stranger, "\(part)?n=1").status == 404)
            #expect(try await group.work(of: group.first, "\(part)?n=1&attempt=\(foreign)").status == 404)
        }
        #expect(try await group.work(of: group.assistant).status == 404)
        let unassigned = "\(group.path)/people/\(group.first.id)/labs/sample/two"
        #expect(try await group.site.get(unassigned, headers: group.assistant.headers).status == 404)
    }
}
