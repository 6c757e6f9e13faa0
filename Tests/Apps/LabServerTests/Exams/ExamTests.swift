import Classroom
import Foundation
import Grading
import LabFormat
import LabHosting
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("Exams stay closed, and their clock is right")
struct ExamTests {
    private let lab: AssignedLab
    private var site: ManagedSite { lab.managed }

    init() throws { lab = try AssignedLab() }

    @Test func aHiddenPackStaysHiddenUntilItIsAssigned() async throws {
        try await site.upload(pack: ManagedSite.pack(), isHidden: true)
        try await lab.save(site.get(site.path("labs")), at: site.path("labs"), [:])
        #expect(try site.schedule.hasAllLabs)
        for path in ["/", "/courses/mine", "/labs/mine/first", "/labs/mine/first?mode=demo", "/labs/mine/first?seed=1"]
        {
            #expect(try await !site.get(path, as: lab.learner).body.contains("Secret title"), "\(path)")
        }
        #expect(try await site.get("/labs/mine/first").status == 200)
        try await site.post(site.latestPack, ["do": "choose"])
        #expect(try await site.get("/labs/mine/first", as: lab.learner).body.contains("Secret title"))
    }

    @Test func endingTheClassDoesNotOpenItsExam() async throws {
        try lab.assign(.exam)
        try await lab.send(["do": "start"])
        try site.classes.setEnded(WallTime.now() - 1, of: site.classID)
        #expect(try await lab.get().status == 403)
        let spring = try lab.joinSecondClass()
        #expect(try await lab.get().status == 403)
        try lab.assign(.homework, in: spring)
        #expect(try await lab.get().status == 200)
    }

    @Test func hintsAreWithheldInOtherClassesToo() async throws {
        try lab.assign(.homework) { $0.hasHints = false }
        #expect(try await lab.send(["do": "hint"], "?class=\(lab.joinSecondClass())").status == 403)
    }

    @Test func extraTimeMovesTheClosingTime() async throws {
        let due = WallTime.now() + 3_600
        try lab.assign(.exam) { ($0.due, $0.minutes) = (due, 60) }
        try await site.post(site.path(of: lab.learner), ["do": "allowance", "extra-percent": "50"])
        try await site.post(lab.gradePath, ["do": "minutes", "minutes": "5"])
        let cutoffs = try site.schedule.cutoffs(of: AssignedLab.id, for: lab.learner.person.id)
        #expect(cutoffs.timeLimit == 5_700 && cutoffs.closes == due + 2_100)
        #expect(try site.schedule.lastClose(of: AssignedLab.id) == cutoffs.closes)
    }

    @Test func anExamIsStartedBeforeItsFirstInput() async throws {
        try lab.assign(.exam) { $0.minutes = 600 }
        #expect(try await site.get(lab.gradePath).body.contains("Not started"))
        try await lab.send(["do": "start"])
        let page = try await site.get(lab.gradePath).body
        #expect(page.contains("Started, no work yet"))
        #expect(!page.contains("Not started"))
    }

    @Test func moreMinutesCountFromNowOnceTheTimeIsUp() async throws {
        try lab.assign(.exam)
        try await lab.send(["do": "start"])
        try await lab.type("1")
        try lab.age(by: 86_400)
        #expect(try lab.grade() == "0 of 8")
        try await site.post(lab.gradePath, ["do": "minutes", "minutes": "600"])
        // The first server still has the attempt's original start in memory.
        _ = try await site.site.second().type(
            "db.items.insertOne({})", ":check", at: AssignedLab.path, headers: lab.learner.headers)
        #expect(try lab.grade() == "6 of 8")
    }

    @Test(arguments: [0, 5]) func whoeverIsOutOfTimeHasFinishedWithAGrade(errors: Int) async throws {
        try lab.assign(.exam) { $0.minutes = 60 }
        try await lab.send(["do": "start"])
        for _ in 0..<errors { try await lab.type("nothing") }
        #expect(try lab.grade() == (errors == 0 ? nil : "0 of 8"))
        try lab.age(by: 70 * 60)
        #expect(try lab.grade() == "0 of 8")
        let page = try await site.get(site.path("")).body
        for text in [">0</b> need help", ">0</b> are working", ">1</b> has finished (1 out of time)"] {
            #expect(page.contains(text))
        }
    }

    @Test func homeworkWithoutInputHasNoGrade() async throws {
        try lab.assign(.homework) { $0.due = WallTime.now() - 60 }
        try await lab.send(["do": "start"])
        #expect(try lab.grade() == nil)
    }

    @Test func aRetakeStartsAfreshAndTheBetterResultCounts() async throws {
        try lab.assign(.exam) { $0.minutes = 600 }
        try await lab.send(["do": "start"])
        try await lab.type(":answer secret-answer", ":check")
        try await site.confirm(site.post(lab.gradePath, ["do": "retake", "due": "2098-01-01T00:00"]))
        #expect(try await site.get(lab.examPath, as: lab.learner).body.contains("You will have 600 minutes."))
        #expect(try lab.grade() == "2 of 8")
        try await lab.send(["do": "start"])
        try await lab.insert()
        #expect(try lab.grade() == "6 of 8")
    }

    @Test(arguments: [false, true])
    func aStepThatWasGivenUpEarnsNoMoreInARetake(isLifted: Bool) async throws {
        let lab = try AssignedLab(adding: RegradeTests.secondStep)
        let site = lab.managed
        // Only an exam that was started before 0.15.0 has Give up.
        try lab.assign(.exam) {
            $0.minutes = 600
            $0.checksPerStep = nil
        }
        try await lab.send(["do": "start"])
        try await lab.type(":answer secret-answer", ":give-up")
        #expect(try lab.grade() == "0 of 12")
        try await lab.type(":give-up yes")
        #expect(try lab.grade() == "2 of 12")
        #expect(try await site.get(site.path("gradebook")).body.contains("1 given-up step"))

        let question = try await site.post(
            lab.gradePath, ["do": "retake", "due": "2098-01-01T00:00", isLifted ? "lift" : "other": "on"])
        #expect(question.body.contains("has seen its solved state") == !isLifted)
        try await site.confirm(question)
        try await lab.send(["do": "start"])
        try await lab.insert()
        try lab.assign(.exam) { ($0.minutes, $0.solutions) = (600, .open) }
        #expect(try lab.grade() == (isLifted ? "6 of 12" : "2 of 12"))
    }

    @Test func aLastStepThatWasGivenUpKeepsItsPoints() async throws {
        try await lab.type(
            "db.items.insertOne({})", ":give-up yes", ":hint", ":solution", ":answer secret-answer", ":check")
        #expect(try lab.grade() == "6 of 8")
    }

    @Test func withoutLateCreditAnExamClosesWhenItIsDue() async throws {
        try lab.assign(.exam) { ($0.due, $0.closes) = (WallTime.now() - 60, WallTime.now() + 86_400) }
        #expect(try await site.get(lab.examPath, as: lab.learner).body.contains("Ended "))
        #expect(try await lab.send(["do": "start"]).status == 403)
    }
}
