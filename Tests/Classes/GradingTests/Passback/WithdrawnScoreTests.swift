import Classroom
import LTI
import LabEngine
import Storage
import StoreTestSupport
import Synchronization
import SystemIO
import Testing

@Suite("A score is cleared when the gradebook no longer has it")
struct WithdrawnScoreTests {
    enum Decision: CaseIterable, Sendable {
        case excuse, laterDate, ownDate, practice
    }

    private static let clearingProducts: [SimulatedPlatform.Product] = [.canvas, .moodle]

    /// A course whose learner has missed the lab, for which the platform shows 0.
    private func missed(on product: SimulatedPlatform.Product) throws -> (PlatformCourse, Person) {
        let course = try PlatformCourse(product)
        let ada = try course.launch("ada")
        try course.classes.setAssignments(["t/base": course.platform.now + 10], of: course.id)
        try course.run(after: 20)
        try #require(course.platform.percent(of: "ada") == 0)
        return (course, ada)
    }

    /// A later date is 100 seconds from now.
    private func make(_ decision: Decision, for person: Person, in course: PlatformCourse) throws {
        let (classes, later) = (course.classes, course.platform.now + 100)
        switch decision {
        case .excuse:
            try classes.setOverride(.init(share: nil, reason: "Ill"), of: "t/base", for: person.id, in: course.id)
        case .laterDate: try classes.setAssignments(["t/base": later], of: course.id)
        case .ownDate: try classes.setExtension(later, of: "t/base", for: person.id, in: course.id)
        case .practice: try classes.changeSchedule(of: course.id) { $0.assignments["t/base"]?.isGraded = false }
        }
        try course.run()
    }

    private func sendAgain(in course: PlatformCourse) throws {
        try course.classes.sendAgain(in: course.id, now: course.platform.now)
        try course.run()
    }

    @Test(arguments: clearingProducts, Decision.allCases)
    func theZeroIsClearedOnce(on product: SimulatedPlatform.Product, after decision: Decision) throws {
        let (course, ada) = try missed(on: product)
        try make(decision, for: ada, in: course)
        try sendAgain(in: course)
        #expect(course.platform.percent(of: "ada") == nil)
        #expect(course.platform.scores.map { $0["scoreGiven"].number } == [0, nil])
        #expect(course.platform.scores.allSatisfy { $0["activityProgress"] == "Initialized" })
        #expect(try course.log == [.sent, .sent])
    }

    @Test(arguments: clearingProducts, [false, true])
    func aLaterGradeIsSent(on product: SimulatedPlatform.Product, works: Bool) throws {
        let (course, ada) = try missed(on: product)
        try make(.ownDate, for: ada, in: course)
        if works { try course.solve(as: ada) }
        try course.run(after: 200)
        let expected: Double = works ? 25 : 0
        #expect(course.platform.percent(of: "ada") == expected)
        #expect(try course.report.count(.sent) == 1)
    }

    @Test(arguments: clearingProducts)
    func aGradeEnteredOnThePlatformStays(on product: SimulatedPlatform.Product) throws {
        let (course, ada) = try missed(on: product)
        course.platform.enter(90, for: "ada")
        try make(.excuse, for: ada, in: course)
        #expect(course.platform.percent(of: "ada") == 90)
        #expect(try course.report.count(.kept) == 1)
    }

    @Test func aGradeThatCannotBeReadIsNotCleared() throws {
        let (course, ada) = try missed(on: .canvas)
        course.platform.enter(90, for: "ada")
        course.platform.setFault { $0.url.contains("/results") ? SimulatedPlatform.reply(403) : $1() }
        try make(.excuse, for: ada, in: course)
        #expect(course.platform.scores.count == 1)
        #expect(try course.report.count(.kept) == 1)
    }

    @Test func aZeroThatWasRemovedInCanvasHoldsBackAnotherZeroButNotPoints() throws {
        let (course, ada) = try missed(on: .canvas)
        course.platform.enter(nil, for: "ada")
        try make(.laterDate, for: ada, in: course)
        try sendAgain(in: course)
        try course.run(after: 200)
        #expect(course.platform.scores.count == 1)
        try make(.ownDate, for: ada, in: course)
        try course.run(after: 200)
        #expect(course.platform.scores.count == 1)
        try make(.ownDate, for: ada, in: course)
        try course.solve(as: ada)
        try course.run()
        #expect(course.platform.percent(of: "ada") == 25)
    }

    @Test func aZeroBehindAnEmptyOverrideInMoodleIsCleared() throws {
        let (course, ada) = try missed(on: .moodle)
        course.platform.enter(nil, for: "ada")
        try make(.excuse, for: ada, in: course)
        course.platform.state.withLock { $0.overrides = [:] }
        #expect(course.platform.percent(of: "ada") == nil)
    }

    @Test func aScoreThatNeverArrivedIsNotCleared() throws {
        let course = try PlatformCourse()
        let ada = try course.launch("ada")
        course.platform.setFault { $0.isScore ? SimulatedPlatform.reply(422) : $1() }
        try course.solve(as: ada)
        try course.run()
        course.platform.setFault(nil)
        try make(.excuse, for: ada, in: course)
        #expect(course.platform.scores.count == 1)
        #expect(try course.report.unsent.isEmpty)
    }

    @Test func aLabThatBecomesPracticeKeepsItsPoints() throws {
        let course = try PlatformCourse()
        let ada = try course.launch("ada")
        try course.solve(as: ada)
        try course.run()
        try make(.practice, for: ada, in: course)
        #expect(course.platform.percent(of: "ada") == 25)
    }

    @Test func openEdXGetsZeroForPointsThatNoLongerCount() throws {
        let course = try PlatformCourse(.openEdX)
        let ada = try course.launch("ada")
        for override in [GradeOverride(share: 0.5, reason: "r"), nil] {
            try course.classes.setOverride(override, of: "t/base", for: ada.id, in: course.id)
            try course.run()
        }
        #expect(course.platform.percent(of: "ada") == 0)
    }

    @Test func aLaunchSendsNoZeroWhileASecondAccountHasWork() throws {
        let course = try PlatformCourse()
        try course.launch("ada")
        try course.solve(as: #require(try course.classes.addMember(named: "Ada (2)", to: course.id, clock: 0)))
        try course.classes.setAssignments(["t/base": course.platform.now + 10], of: course.id)
        try course.run(after: 20)
        try course.launch("ada")
        try course.run()
        #expect(course.platform.scores.isEmpty)
    }
}
