import Classroom
import Grading
import LTI
import LabEngine
import Storage
import StoreTestSupport
import Synchronization
import SystemIO
import TestSupport
import Testing

@Suite("Every change of a grade reaches the platform")
struct GradeChangeTests {
    @Test(arguments: SimulatedPlatform.Product.allCases)
    func eachNewScoreReplacesTheLast(on product: SimulatedPlatform.Product) throws {
        let course = try PlatformCourse(product)
        course.platform.state.withLock { $0.attemptLimit = 1 }
        let ada: Person = try course.launch("ada")
        try course.run()
        #expect(course.platform.scores.isEmpty)
        try course.enter([.command("1")], as: ada)
        try course.run()
        #expect(course.platform.scores.isEmpty)
        // Within one second, which is all that Moodle compares.
        for percent in [25.0, 50, 75, 100] {
            try course.solve(as: ada)
            try course.run(after: 0)
            #expect(course.platform.percent(of: "ada") == percent)
        }
        #expect(try course.log == Array(repeating: .sent, count: 4))
        #expect(course.platform.scores.count == 4)
        #expect(course.platform.scores.last?["activityProgress"] == "Completed")
    }

    @Test func anInputThatChangesNoGradeCausesNoWork() throws {
        let course = try PlatformCourse()
        let ada: Person = try course.launch("ada")
        try course.solve(as: ada)
        try course.run()
        try course.enter([.command("1"), .check], as: ada)
        #expect(try course.jobs.dueWork() == [])
        #expect(try course.report.isIdle)
        #expect(course.platform.scores.map { $0["submission"]["submittedAt"] } == ["2026-09-28T08:00:00.000+00:00"])
        try course.run(after: 31 * 86_400)
        course.platform.state.withLock { $0.now += 365 * 86_400 }
        #expect(try course.jobs.dueWork() == [])
    }

    @Test func nothingIsSentForStaff() throws {
        let course = try PlatformCourse()
        try course.solve(as: course.launch("grace", as: "Instructor"))
        let ada: Person = try course.launch("ada")
        try course.solve(as: ada)
        try course.jobs.run(.regrade)
        try course.classes.set(.assistant, of: ada.id, in: course.id, clock: 0)
        try course.run()
        #expect(course.platform.scores.isEmpty)
        try course.launch("ada")
        try course.run()
        #expect(course.platform.percent(of: "ada") == 25)
    }

    @Test func deadlinesAndExtensionsCount() throws {
        let course = try PlatformCourse()
        let (ada, start): (Person, Int64) = (try course.launch("ada"), course.platform.now)
        try course.solve(as: ada)
        try course.run()
        try course.solve(as: ada)
        try course.run()
        try course.classes.setAssignments(["t/base": start], of: course.id)
        try course.run()
        #expect(course.platform.percent(of: "ada") == 25)
        try course.classes.setExtension(start + 60, of: "t/base", for: ada.id, in: course.id)
        try course.run()
        #expect(course.platform.percent(of: "ada") == 50)
        try course.classes.setExtension(nil, of: "t/base", for: ada.id, in: course.id)
        try course.run()
        #expect(course.platform.percent(of: "ada") == 25)
    }

    @Test func uploadsCountByTheSettingAndTheDecision() throws {
        let course = try PlatformCourse()
        let (ada, classes, id): (Person, ClassStore, ClassID) = (
            try course.launch("ada"), course.classes, try course.id
        )
        _ = try classes.add([NewUpload(name: "work", bytes: [1])], to: id, clock: 0)
        let upload: Upload = try #require(try classes.uploads(in: id).first)
        var result = UploadResult(problem: nil, learner: "Ada", lab: "t/base")
        // Its clock is wrong, which Canvas would refuse.
        result.attempts = [
            .init(maxPoints: 4, passedSteps: 3, history: [.init(clock: .max - 1, points: 3)], isFromHome: true)
        ]
        let changes: [(() throws -> Void, Double?)] = [
            ({ try classes.changeClass(id) { $0.countsHomeWork = true } }, nil),
            ({ try classes.finishReplay(of: upload, result: result, person: ada.id) }, 75),
            ({ try classes.changeClass(id) { $0.countsHomeWork = false } }, nil),
            ({ try classes.setDecision(true, of: upload) }, 75),
            ({ try classes.delete([upload]) }, nil),
        ]
        for (change, percent) in changes {
            try change()
            try course.run()
            #expect(course.platform.percent(of: "ada") == percent)
        }
    }

    @Test func aMergeBringsWorkFromElsewhere() throws {
        let course = try PlatformCourse()
        let ada: Person = try course.launch("ada")
        let other: Person = try course.classes.progress.addedPerson(learner: "At a terminal", clock: 0)
        try course.solve(as: other)
        try course.run()
        try course.classes.progress.merge(person: other.id, into: ada.id)
        try course.run()
        #expect(course.platform.percent(of: "ada") == 25)
    }

    @Test(arguments: SimulatedPlatform.Product.allCases)
    func aColumnThatAppearsLaterIsFoundOnAnyPage(on product: SimulatedPlatform.Product) throws {
        let course = try PlatformCourse(product)
        course.platform.state.withLock { $0.lineItems = Array(repeating: "quiz", count: 25) }
        try course.solve(as: course.launch("ada", lab: "t/more", item: nil), lab: "t/more")
        try course.run()
        #expect(try course.report.columns.isEmpty)
        course.platform.state.withLock { $0.lineItems.append("t/more") }
        try course.run(after: 60)
        #expect(course.platform.percent(of: "ada", in: 25) == 25)

        course.platform.state.withLock { $0.lineItems[25] = nil }
        try course.run(after: 60)
        #expect(try course.report.columns.map(\.isDeleted) == [true])
    }

    @Test func aServerWithoutTheLabChangesNoGrade() throws {
        let course = try PlatformCourse()
        try course.solve(as: course.launch("ada"))
        try course.run()
        try course.launch("ada")
        try course.server(hasLabs: false).run(.regrade)
        #expect(try course.report.count(.sent) == 1)
    }

    @Test func aStalledServerCannotQueueAnOlderGrade() throws {
        let course = try PlatformCourse()
        let ada: Person = try course.launch("ada")
        try course.solve(as: ada)
        let stalled: PassbackJobs = course.server(afterGrading: {
            try course.solve(as: ada)
            try course.run()
        })
        try stalled.run(.regrade)
        try course.run()
        #expect(course.platform.scores.map { $0["scoreGiven"].number } == [2])
    }
}
