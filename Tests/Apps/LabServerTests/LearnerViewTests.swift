import Classroom
import HTTPTypes
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("A lab's pages in a class")
struct LearnerViewTests {
    private let lab = SmallClass.lab

    @Test("The header has the learner's deadline, and says when it has passed")
    func deadline() async throws {
        let group = try await SmallClass(deadlines: ["sample/shop": 1_000_000_000])
        let site = group.site
        try group.classes.setExtension(4_102_444_800, of: "sample/shop", for: group.second.id, in: group.labClass.id)
        #expect(try await site.get(lab, headers: group.first.headers).body.contains("further points do not count"))
        #expect(try await site.get(lab, headers: group.second.headers).body.contains(">Due Fri 1 Jan 2100, 01:00<"))
        #expect(try await !site.get(lab + "?seed=1", headers: group.first.headers).body.contains("id=\"deadline\""))
        let results = try await site.get(lab + "/finish", headers: group.first.headers).body
        #expect(results.contains("Only the points that you had on Sun 9 Sep 2001, 03:46 count."))
    }

    @Test("A finished lab is already handed in, and its main button is the next lab")
    func finished() async throws {
        let group = try await SmallClass()
        try await group.site.finish("shop", headers: group.first.headers)
        let page = try await group.site.get(lab + "/finish", headers: group.first.headers)
        #expect(page.body.contains("already handed in") && page.link("Download submission") != nil)
        #expect(page.body.matches(of: /class="button main"[^>]*>([^<]*)/).map(\.1) == ["Next lab"])
        #expect(
            try await group.site.type(":submit", at: lab, headers: group.first.headers).body.contains(
                "already handed in"))
    }

    @Test("The staff see the class that they choose as its learners do, and their work stays out of it")
    func viewing() async throws {
        let group = try await SmallClass(deadlines: ["sample/shop": 4_102_444_800])
        let site = group.site
        let attended = try group.classes.addClass(named: "Seminar", clock: 0)
        try group.classes.set(.learner, of: group.assistant.id, in: attended.id, clock: 0)
        let own = group.assistant.headers
        #expect(try await !site.get(lab, headers: own).body.contains("Learner view"))

        let entry = try #require(await site.get(group.path, headers: own).link("View as a learner"))
        let cookie = try #require(await site.get(entry, headers: own).headers[.setCookie]).prefix { $0 != ";" }
        let viewing = own.mapValues { "\($0); \(cookie)" }
        try await site.finish("shop", headers: viewing)
        for path in ["/", lab, lab + "/finish", "/courses/shops"] {
            let page = try await site.get(path, headers: viewing)
            #expect(page.link("Back to the dashboard") != nil && !page.body.contains("Seminar"), "\(path)")
        }
        let page = try await site.get(lab, headers: viewing)
        #expect(page.body.contains("Due Fri 1 Jan 2100") && !page.body.contains("/help\""))
        #expect(try group.classes.attempts(in: group.labClass.id).isEmpty)

        let left = try await site.get(try #require(page.link("Back to the dashboard")), headers: viewing)
        #expect(left.headers[.location] == group.path && left.headers[.setCookie]?.contains("Max-Age=0") == true)
        // The cookie gives a learner nothing.
        let forged = group.first.headers.mapValues { "\($0); \(cookie)" }
        #expect(try await !site.get("/", headers: forged).body.contains("Learner view"))
    }
}
