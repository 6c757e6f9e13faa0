import Classroom
import HTTPTypes
import LabHosting
import Storage
import StoreTestSupport
import Testing

@testable import LabServer

@Suite("A learner knows in which class they work, and whether the work counts")
struct WhichClassTests {
    private static let elsewhere = "This work does not count in Spring, which has assigned this lab."
    private static let ended = "My class has ended, so this work does not count"

    private let lab: AssignedLab
    private var site: ManagedSite { lab.managed }

    init() throws { lab = try AssignedLab() }

    private func home() async throws -> Site.Answer { try await site.get("/", as: lab.learner) }

    @Test("With a second class, the code comes first", arguments: ["/", AssignedLab.path])
    func joining(at path: String) async throws {
        #expect(try await site.site.get(path).body.contains("action=\"/name\""))
        _ = try site.classes.addClass(named: "Spring", clock: 0)
        let first = try await site.site.get(path)
        #expect(first.body.contains("Join code"))
        #expect(!first.body.contains("action=\"/name\""))
        #expect(!first.body.contains("Spring"))

        let form = try await site.site.get(#require(first.link("Join My class without a code")))
        #expect(form.text(after: "<h1>") == "Join My class")
        let taken = try await site.site.press("Join", on: form, filling: ["name": "Learner 07"], headers: [:])
        #expect(taken.text(after: "<h1>") == "Join My class")
        let joined = try await site.site.press("Join", on: form, filling: ["name": "Learner 08"], headers: [:])
        #expect(joined.headers[.location] == path)
        #expect(try await site.site.post("/name", ["name": "Learner 09"]).status == 303)
        #expect(try site.names.contains("Learner 09"))
    }

    @Test func aClassThatNeedsItsCodeIsNotNamed() async throws {
        let spring = try site.classes.addClass(named: "Spring", clock: 0)
        #expect(try await !site.site.get("/join?class=\(spring.id)").body.contains("Spring"))
    }

    @Test func workInAnotherClassSaysSo() async throws {
        try await lab.type("1 + 1")
        #expect(try await !lab.get().body.contains("id=\"deadline\""))
        let spring = try lab.joinSecondClass()
        let here = "?class=\(site.classID)"
        #expect(try await lab.get(here).text(after: "id=\"deadline\"", "<bdi>") == "My class")
        #expect(try await !home().body.contains(Self.elsewhere))

        try lab.assign(.homework, in: spring)
        for page in [try await home(), try await lab.get(here), try await lab.get("/finish" + here)] {
            #expect(page.body.contains(Self.elsewhere))
            #expect(page.link("Open it in Spring") == "\(AssignedLab.path)?class=\(spring)")
        }
        #expect(try await home().body.contains("In progress in My class"))
        #expect(try await lab.get(here).body.contains("not counted in <bdi>Spring"))
        let there = try await lab.get("?class=\(spring)")
        #expect(there.text(after: "id=\"deadline\"", "<bdi>") == "Spring")
        #expect(!there.body.contains("does not count"))
    }

    @Test func anAcceptedAttemptCountsInBothClasses() async throws {
        try await lab.type("1 + 1")
        let spring = try lab.joinSecondClass()
        try lab.assign(.homework, in: spring)
        let attempt = try #require(try site.classes.progress.summaries().first).attempt.id
        try await site.post(
            "/classes/\(spring)/people/\(lab.learner.id)/grades/\(AssignedLab.id)",
            ["do": "accept", "attempt": "\(attempt)"], as: site.administrator)
        #expect(try await !lab.get("?class=\(site.classID)").body.contains(Self.elsewhere))
        #expect(try await !home().body.contains(Self.elsewhere))
    }

    @Test("After the class has ended, nothing counts and nothing is due", arguments: [true, false])
    func afterTheEnd(hasDueDate: Bool) async throws {
        if hasDueDate { try lab.assign(.homework) }
        try site.classes.setEnded(WallTime.now() - 1, of: site.classID)
        try await lab.type("1 + 1")
        #expect(try await home().body.contains(Self.ended))
        #expect(try await home().body.contains("This class has ended"))
        #expect(try await !home().body.contains("class=\"due"))
        #expect(try await lab.get().body.contains("Class ended: points do not count"))
        #expect(try await lab.get().body.contains(Self.ended))
        let finish = try await lab.get("/finish").body
        #expect(finish.contains("not counted"))
        #expect(finish.contains(Self.ended))

        _ = try lab.joinSecondClass()
        #expect(try await !lab.get().body.contains("has ended"))
    }

    @Test func workWithoutAGradeSaysSo() async throws {
        try lab.assign(.practice) { $0.due = nil }
        #expect(try await lab.get().text(after: "id=\"deadline\"", ">") == "Not graded")
        try lab.unassign()
        #expect(try await lab.get().text(after: "id=\"deadline\"", ">") == "Not assigned")
    }
}
