import Classroom
import Storage
import StoreTestSupport
import Testing

/// The homework closed an hour ago, and the learner has no work.
@Suite("A later date does not pay for solutions that were seen")
struct SeenSolutionTests {
    private let lab: AssignedLab

    private var site: ManagedSite { lab.managed }

    init() throws {
        lab = try AssignedLab()
        try lab.assign(.homework) { rules in
            rules.opens = nil
            rules.due = WallTime.now() - 3_600
        }
    }

    private func extend() async throws -> Site.Answer {
        try await site.post(
            site.path("extensions"),
            ["do": "extend", "person": lab.learner.id, "lab": AssignedLab.id, "days": "7", "preview": "1"])
    }

    @Test(arguments: ["?seed=5", "?mode=demo"])
    func laterPointsCountOnlyOnceTheLimitIsLifted(query: String) async throws {
        try #require(try await lab.get(query).status == 200)
        TestClock.tick()
        let preview: Site.Answer = try await extend()
        #expect(preview.body.contains("Learner 07 opened the demo or practice of “The Vault”"))
        try #require(try await site.confirm(preview).status == 303)
        #expect(try await lab.get().body.contains("further points do not count"))
        #expect(try await lab.get("/assignment").body.contains("because you opened the demo or practice"))
        #expect(try await site.get(site.path("gradebook")).body.contains("limited by practice"))

        try await lab.insert()
        #expect(try lab.grade() == "0 of 8")
        let page: Site.Answer = try await site.get(lab.gradePath)
        let lifting = try await site.site.press("Lift the limit", on: page, headers: site.instructor.headers)
        #expect(try lab.grade() == "0 of 8")
        try await site.confirm(lifting)
        #expect(try lab.grade() == "6 of 8")
        #expect(try await site.get(lab.gradePath).body.contains("Limit after the demo or practice lifted"))
        #expect(try await !site.get(site.path("gradebook")).body.contains("limited by practice"))
    }

    @Test func theMenuOffersTheDemoOnlyAfterTheHomeworkHasClosed() async throws {
        #expect(try await lab.get().body.contains("mode=demo"))
        try #require(try await extend().status == 303)
        #expect(try await !lab.get().body.contains("mode=demo"))
    }

    @Test func lateWorkFromBeforeThePracticeCounts() async throws {
        try await lab.insert()
        try #require(try await lab.get("?seed=5").status == 200)
        #expect(try await !site.get(site.path("gradebook")).body.contains("limited by practice"))
        try await site.confirm(extend())
        #expect(try lab.grade() == "6 of 8")
    }

    /// Earlier releases recorded a demo after the closing date only as help.
    @Test func aDemoFromBeforeTheUpgradeLimitsNothing() async throws {
        try site.classes.recordDemo(of: AssignedLab.id, by: lab.learner.person.id, clock: WallTime.now())
        TestClock.tick()
        #expect(try await extend().status == 303)
        try await lab.insert()
        #expect(try lab.grade() == "6 of 8")
    }
}
