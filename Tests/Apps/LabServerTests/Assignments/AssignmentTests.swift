import Classroom
import HTTPTypes
import LabFormat
import LabHosting
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

@Suite("A learner in an assignment")
struct AssignmentTests {
    private let lab: AssignedLab
    private var site: ManagedSite { lab.managed }

    init() throws { lab = try AssignedLab() }

    @Test func anExamCannotBeOpenedBeforeItsTime() async throws {
        try lab.assign(.exam) { $0.opens = WallTime.now() + 3_600 }
        #expect(try await lab.get().headers[.location] == lab.examPath)
        let page = try await site.get(lab.examPath, as: lab.learner).body
        #expect(page.contains("Opens "))
        #expect(!page.contains(">Start<"))
        #expect(try await lab.send(["do": "start"]).status == 403)
        #expect(try site.site.host.store.summaries().isEmpty)
    }

    @Test func onlyTheStartButtonStartsTheClock() async throws {
        try lab.assign(.exam)
        #expect(try await site.get(lab.examPath, as: lab.learner).body.contains("You will have 10 minutes."))
        for part in ["/finish", "/scene.svg", "/film", "/complete"] { _ = try await lab.get(part) }
        #expect(try await lab.send(["do": "check"]).status == 404)
        #expect(try site.site.host.store.summaries().isEmpty)
        try await lab.send(["do": "start"])
        #expect(try await lab.get().body.contains("id=\"countdown\""))
    }

    @Test func aTimeLimitHoldsOnEveryServerAndGrowsWithAnAllowance() async throws {
        try lab.assign(.exam) { $0.minutes = 600 }
        try await lab.send(["do": "start"])
        try await lab.insert()
        try lab.age(by: 601 * 60)
        let other = try await site.site.second().post(AssignedLab.path, ["do": "check"], headers: lab.learner.headers)
        #expect(other.status == 403 && other.body.contains("Time is up"))
        #expect(try lab.grade() == "0 of 8")
        try await site.post(site.path(of: lab.learner), ["do": "allowance", "extra-percent": "50"])
        #expect(try await lab.get().status == 200)
        #expect(try lab.grade() == "6 of 8")
    }

    @Test func anExamHasOneAttemptAndNoSubmissionAndIgnoresEarlierWork() async throws {
        try await lab.insert()
        try lab.assign(.exam) { $0.minutes = 600 }
        #expect(try lab.grade() == "no grade")
        try await lab.send(["do": "start"])
        #expect(try await lab.get().body.contains("Worth 8 points"))
        try await lab.type("1")
        let again = try await lab.send(["do": "again"])
        #expect(again.status == 409 && again.body.contains("allows 1 attempt"))
        #expect(try await lab.get("/submission").status == 403)
        #expect(try lab.grade() == "0 of 8")
        try lab.age(by: 601 * 60)
        #expect(try await site.get("/courses/vaults/submissions", as: lab.learner).status == 403)
    }

    @Test func courseModesApplyWithoutTheCourseInTheURL() async throws {
        try site.classes.setAssignments([:], of: site.classID, hasAllLabs: false)
        try await site.post(site.path("labs"), ["do": "save", "lab": "sample/extra"])
        for (query, status) in [("", 200), ("?mode=challenge", 403), ("?mode=demo", 403)] {
            #expect(try await site.get("/labs/sample/extra" + query, as: lab.learner).status == status)
        }
        try lab.assign(.homework) { $0.modes = [.challenge] }
        #expect(try await lab.get().headers[.location] == "\(AssignedLab.path)?mode=challenge")
    }

    @Test func theDemoIsNotedBesideTheGradeAndInTheDownload() async throws {
        _ = try await lab.get("?mode=demo")
        try await lab.insert()
        for part in ["gradebook", "grades.csv?form=details"] {
            #expect(try await site.get(site.path(part)).body.contains("opened the demo"))
        }
    }

    @Test func workCountsOnlyInItsOwnClassUntilItIsAccepted() async throws {
        try await lab.insert()
        let spring = try lab.joinSecondClass()
        #expect(try await lab.get().body.contains("Choose a class"))
        #expect(try await lab.send(["do": "check"]).status == 409)
        #expect(try await lab.get("?class=\(spring)").body.contains("0 of 8 points"))
        try await lab.type(":answer secret-answer", ":check", query: "?class=\(spring)")
        #expect(try [lab.grade(), lab.grade(in: spring)] == ["6 of 8", "2 of 8"])
        #expect(try await lab.get("?class=\(site.classID)").body.contains("6 of 8 points"))

        let path = "/classes/\(spring)/people/\(lab.learner.id)/grades/\(AssignedLab.id)"
        let page = try await site.get(path, as: site.administrator)
        let attempt = try #require(page.body.firstMatch(of: /name="attempt" value="(\d+)"/)).1
        try await site.post(path, ["do": "accept", "attempt": String(attempt)], as: site.administrator)
        #expect(try lab.grade(in: spring) == "6 of 8")
    }

    @Test func workOnAnUnassignedLabCountsOnceItIsHomework() async throws {
        try lab.unassign()
        try await lab.insert()
        try lab.assign(.homework)
        #expect(try [lab.grade(), lab.grade(in: lab.joinSecondClass())] == ["6 of 8", "no grade"])
    }

    @Test(arguments: [false, true])
    func workOfAFinishedClassIsNeitherContinuedNorAdopted(isDeleted: Bool) async throws {
        try await lab.insert()
        let spring = try lab.joinSecondClass()
        try lab.unassign(in: spring)
        if isDeleted {
            try site.classes.deleteClass(site.classID)
        } else {
            try site.classes.setEnded(1, of: site.classID)
        }
        try await lab.type(":answer secret-answer", ":check")
        try lab.assign(.homework, in: spring)
        // The ended class has released the solutions, so the new attempt needs acceptance too.
        #expect(try lab.grade(in: spring) == (isDeleted ? "2 of 8" : "no grade"))
    }

    @Test func assistingInAnotherClassLiftsNoRule() async throws {
        try lab.assign(.homework) { $0.opens = WallTime.now() + 3_600 }
        let other = try site.classes.addClass(named: "Other", clock: 0).id
        try site.classes.setAssignments([:], of: other, hasAllLabs: false)
        try site.classes.set(.assistant, of: lab.learner.person.id, in: other, clock: 0)
        let headers = lab.learner.headers.mapValues { "\($0); learner-view=\(other)" }
        #expect(try await site.site.get(AssignedLab.path, headers: headers).status == 403)
    }

    @Test func theGradeIsShownWhereverThePointsAre() async throws {
        try lab.assign(.homework) { $0.due = WallTime.now() - 60 }
        try await lab.insert()
        for path in ["/", "/courses/vaults", AssignedLab.path, "\(AssignedLab.path)/finish"] {
            #expect(
                try await site.get(path, as: lab.learner).body.contains("Grade: 0 of 8 (6 late points not counted)"),
                "\(path)")
        }
    }

    @Test func uncheckedTasksAreNotedAndCountOnceTheLabIsDue() async throws {
        try await lab.type("db.items.insertOne({})")
        #expect(try await site.get(site.path("gradebook")).body.contains("done, not checked") == false)
        try await lab.type(":answer secret-answer")
        #expect(try await site.get(site.path("gradebook")).body.contains("done, not checked"))
        let due = WallTime.now()
        try lab.assign(.homework) { $0.due = due }
        TestClock.tick()
        #expect(try lab.grade() == "8 of 8")
    }
}
