import Classroom
import Grading
import LabEngine
import LabFormat
import LabLibrary
import SQLDatabase
import Storage
import StoreTestSupport
import Synchronization
import SystemIO
import TestSupport
import Testing

@testable import LTI

@Suite("Assignments and a platform")
struct PlatformDateTests {
    private let course: PlatformCourse
    private let ada: Person

    init() throws {
        course = try PlatformCourse()
        ada = try course.launch("ada")
    }

    private var rules: Assignment? {
        get throws {
            try course.classes.schedule(of: #require(try course.classes.labClass(id: course.id))).assignments["t/base"]
        }
    }

    private func setDue(_ text: String?) throws {
        course.platform.state.withLock { $0.due = text }
        try course.launch("grace", as: "Instructor")
        for _ in ["fetch", "regrade"] { try course.run() }
    }

    @Test(
        arguments: [
            ("2026-10-01T18:00:00Z", 1_790_877_600), ("2026-10-01T20:00:00.5+02:00", 1_790_877_600),
            ("2026-10-01T12:30:00-0530", 1_790_877_600), ("$ResourceLink.submission.endDateTime", nil),
            ("2026-10-01T18:00:00", nil), ("0001-01-01T00:00:00Z", nil),
        ] as [(String, Int64?)])
    func dates(text: String, seconds: Int64?) { #expect(PlatformDate.seconds(text) == seconds) }

    @Test func theDueDateFollowsTheColumn() throws {
        try course.run(after: 120)
        try course.solve(as: ada)
        try setDue("2026-09-28T08:01:00Z")
        #expect(course.platform.percent(of: "ada") == 0)
        try setDue(nil)
        #expect(course.platform.percent(of: "ada") == 25)
        #expect(
            try course.classes.history(of: "t/base", for: ada.id, in: course.id).map(\.change.new) == [
                "1 of 4", "0 of 4",
            ])
    }

    @Test func theOpeningDateFollowsTheColumnUntilStaffChangeIt() throws {
        let (text, opens): (String, Int64) = ("2026-10-01T18:00:00Z", 1_790_877_600)
        func opening(afterReporting start: String?, due: String) throws -> Int64? {
            course.platform.state.withLock { $0.opens = start }
            try setDue(due)
            return try rules?.opens
        }
        #expect(try opening(afterReporting: text, due: "2026-10-08T18:00:00Z") == opens)
        #expect(try opening(afterReporting: text, due: "2026-10-15T18:00:00Z") == opens)
        #expect(try opening(afterReporting: nil, due: "2026-10-15T18:00:00Z") == nil)
        try course.classes.changeSchedule(of: course.id) { $0.assignments["t/base"]?.opens = opens + 60 }
        #expect(try opening(afterReporting: text, due: "2026-10-15T18:00:00Z") == opens + 60)
    }

    @Test(arguments: [false, true])
    func theColumnsOpeningDateSparesALearnerWhoIsDueBeforeIt(isDueEarlier: Bool) throws {
        course.platform.state.withLock { $0.opens = "2026-10-01T18:00:00Z" }
        try setDue("2026-10-08T18:00:00Z")
        let now: Int64 = course.platform.now
        let due: Int64 = now + (isDueEarlier ? 1 : 20) * 86_400
        try course.classes.changeSchedule(of: course.id) { $0.platformDues[ada.id] = ["t/base": due] }
        let access: LabAccess = try course.classes.access(of: ada.learner, to: "t/base", in: .bundled)
        #expect((access.refusal(toOpen: .lab, isPractice: false, now: now) == nil) == isDueEarlier)
    }

    @Test func aClassFromAnEarlierReleaseOnlyNotesTheDate() throws {
        try course.classes.progress.write { try $0.execute(sql: "UPDATE class SET adopts_dates = FALSE") }
        try course.classes.setAssignments([:], of: course.id)
        try setDue("2026-10-01T18:00:00Z")
        #expect(try [rules?.due, rules?.platformDue] == [nil, 1_790_877_600])
    }

    @Test(
        arguments: [
            ("canvas", true, "2026-10-01T18:00:00Z", "$x", Launch.Due.date(1_790_877_600)),
            ("other", true, "2020-01-01T00:00:00Z", "2026-10-01T18:00:00Z", .date(1_790_877_600)),
            ("canvas", true, "$ResourceLink.submission.endDateTime", "", .never),
            ("canvas", false, "$ResourceLink.submission.endDateTime", "", .unknown),
            ("other", true, "", "", .same),
            ("moodle", true, "$ResourceLink.submission.endDateTime", "", .unknown),
        ].map(DueCase.init))
    func theDueDateOfALaunch(_ sample: DueCase) {
        let core = "https://purl.imsglobal.org/spec/lti"
        let launch = Launch(verified: [
            "\(core)/claim/tool_platform": ["product_family_code": .string(sample.product)],
            "\(core)/claim/custom": ["due": .string(sample.general), "user_due": .string(sample.own)],
            "\(core)-ags/claim/endpoint": ["lineitem": sample.hasColumn ? "https://lms.example.org/items/1" : .null],
        ])
        #expect(launch.due == sample.expected)
    }

    struct DueCase {
        let product: String
        let hasColumn: Bool
        let general: String
        let own: String
        let expected: Launch.Due
    }

    @Test func aZeroWaitsUntilTheLabIsDue() throws {
        try course.classes.setAssignments(["t/base": course.platform.now + 100], of: course.id)
        try course.enter([.command("1")], as: ada)
        try course.run(after: 100)
        #expect(course.platform.scores.isEmpty)
        try course.run(after: 5)
        #expect(course.platform.percent(of: "ada") == 0)
    }

    @Test func anOverrideIsSentAndAnExcuseClearsIt() throws {
        for share: Double? in [0.625, nil] {
            try course.classes.setOverride(.init(share: share, reason: "r"), of: "t/base", for: ada.id, in: course.id)
            try course.run()
            #expect(course.platform.percent(of: "ada") == share.map { $0 * 100 })
        }
        #expect(try course.log == [.sent, .sent])
    }

    @Test func aDateFromBeforeTheClassCausesNoZero() throws {
        try course.solve(as: course.launch("bo"))
        try setDue("2025-09-28T07:00:00Z")
        #expect(course.platform.percent(of: "ada") == nil)
        #expect(course.platform.percent(of: "bo") == nil)
    }

    @Test func anEndedClassSendsNothing() throws {
        try course.solve(as: ada)
        #expect(try course.classes.passbackReport(of: course.id).hasUnsentGrades)
        try course.classes.setEnded(course.platform.now, of: course.id)
        try course.run()
        #expect(course.platform.scores.isEmpty)
    }
}
