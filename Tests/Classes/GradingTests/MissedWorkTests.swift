import Classroom
import Grading
import LabLibrary
import SQLDatabase
import Storage
import StoreTestSupport
import Testing

/// Ann solved `t/base` on Monday, and it was due on Tuesday. The other members have no work.
@Suite("Missed work is 0 on a platform, as it is in the total")
struct MissedWorkTests {
    private static let tuesday = Classroom.monday + 86_400

    private let room: Classroom
    private let classes: ClassStore
    private let classID: ClassID

    init() throws {
        room = try Classroom()
        classes = ClassStore(room.store)
        try room.play("Ann")
        try classes.setUp(clock: 0)
        classID = try #require(classes.classes().first).id
        try classes.setAssignments(["t/base": Self.tuesday], of: classID)
    }

    @discardableResult
    private func add(_ name: String) throws -> PersonID {
        try #require(try classes.addMember(named: name, to: classID, clock: 0)).id
    }

    private func grades(now: Int64 = Self.tuesday + 1) throws -> ClassGrades {
        let grader = ClassGrader(classes, rules: CourseRules(store: room.store, library: room.library))
        return try grader.grades(of: #require(try classes.labClass(id: classID)), now: now)
    }

    /// The rows of the file for Canvas, for an export with these rows.
    private func imported(_ rows: [String], now: Int64 = Self.tuesday + 1) throws -> [String] {
        let export = (["Student,ID,Section,t/base (7)", "Points Possible,,,3"] + rows).joined(separator: "\n")
        let roster = try Roster(bytes: Array(export.utf8), name: "export.csv")
        let table = try ClassImport(grades(now: now), roster: roster, of: classID, in: classes).plan.table()
        return table.rows.dropFirst(2).map { "\($0[0])=\($0[3])" }
    }

    /// The cells of a file for Moodle, for an export in which Bo has this grade. The file counts as downloaded.
    private func downloadForMoodle(_ grade: String) throws -> [String] {
        let export = "First name,Last name,Email address,Assignment: t/base (Real)\nBo,,bo@example.org,\(grade)"
        let roster = try Roster(bytes: Array(export.utf8), name: "export.csv")
        let plan = try ClassImport(grades(), roster: roster, of: classID, in: classes).plan
        try classes.recordExport(of: plan.written, in: classID)
        return try plan.table().rows.dropFirst().compactMap(\.last)
    }

    /// An export from before the first import has no grade.
    @Test(arguments: [("0.00", ""), ("-", ""), ("2.00", "2.00")] as [(String, String)], [true, false])
    func theNextFileTakesBackTheZero(cell: (exported: String, written: String), isExcused: Bool) throws {
        let bo = try add("Bo")
        #expect(try downloadForMoodle("-") == ["0"])
        if isExcused {
            try classes.setOverride(GradeOverride(share: nil, reason: "Ill"), of: "t/base", for: bo, in: classID)
        } else {
            try classes.setExtension(Self.tuesday + 86_400, of: "t/base", for: bo, in: classID)
        }
        for _ in 1...2 { #expect(try downloadForMoodle(cell.exported) == [cell.written]) }
    }

    @Test(arguments: [true, false])
    func endingTheClassClosesALabThatHasOpened(hasOpened: Bool) throws {
        try add("Bo")
        let ended: Int64 = Self.tuesday - 60
        try classes.changeSchedule(of: classID) { $0.assignments["t/base"]?.opens = hasOpened ? ended : ended + 1 }
        try classes.setEnded(ended, of: classID)
        #expect(try imported(["Bo,2,A,"]) == (hasOpened ? ["Bo=0"] : []))
    }

    @Test func aClassThatEndedBeforeTheUpgradeGetsNoNewZeros() throws {
        try add("Bo")
        try classes.setEnded(Self.tuesday - 60, of: classID)
        try room.store.write { try $0.execute(sql: "UPDATE class SET legacy_ended = ended") }
        #expect(try imported(["Bo,2,A,"]).isEmpty)
    }

    @Test func onlyAMatchedMemberWhoseOwnDateHasPassedGetsZero() throws {
        try add("Bo")
        try add("Graded")
        try classes.setExtension(Self.tuesday + 86_400, of: "t/base", for: add("Extended"), in: classID)
        try classes.setOverride(GradeOverride(share: nil, reason: "Ill"), of: "t/base", for: add("Ill"), in: classID)
        let rows = ["Ann,1,A,", "Bo,2,A,", "Graded,3,A,2", "Extended,4,A,", "Ill,5,A,", "Other Section,6,B,"]
        #expect(try imported(rows, now: Self.tuesday) == ["Ann=3", "Ill=EX"])
        #expect(try imported(rows) == ["Ann=3", "Bo=0", "Graded=2", "Ill=EX"])
        #expect(try imported(rows, now: Self.tuesday + 86_401).contains("Extended=0"))
    }

    @Test func lateWorkIsNotMissedUntilItCloses() throws {
        try add("Bo")
        try classes.changeSchedule(of: classID) { $0.assignments["t/base"]?.closes = Self.tuesday + 60 }
        #expect(try imported(["Bo,2,A,"]).isEmpty)
        #expect(try imported(["Bo,2,A,"], now: Self.tuesday + 61) == ["Bo=0"])
    }

    @Test(arguments: ["Ann (2)", "Ann (lost link)", "Ann (lost link 2)"])
    func anAccountThatMayBeMergedHasMissedNothing(name: String) throws {
        try add(name)
        #expect(try grades().missedLabs == [[], []])
        #expect(try imported(["\(name),1,A,"]).allSatisfy { !$0.hasSuffix("=0") })
    }

    @Test func aPlatformGetsZeroWhenTheLabCloses() throws {
        let course = try PlatformCourse()
        _ = try course.launch("ada")
        try course.classes.setAssignments(["t/base": course.platform.now + 100], of: course.id)
        try course.run(after: 100)
        #expect(course.platform.scores.isEmpty)
        try course.run(after: 5)
        #expect(course.platform.percent(of: "ada") == 0)
    }
}
