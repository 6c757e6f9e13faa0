import Classroom
import Grading
import LabEngine
import LabLibrary
import Storage
import StoreTestSupport
import TestSupport
import Testing

/// Ann solved `t/base` on Monday, and Bo on Wednesday.
@Suite("verify and class read a data folder")
struct DataFolderTests {
    private let room: Classroom
    private let classes: ClassStore

    init() throws {
        room = try Classroom(isOnDisk: true)
        classes = ClassStore(room.store)
        try room.play("Ann")
        try room.play("Bo", clock: Classroom.monday + 2 * 86_400)
    }

    private func source(_ path: String = "data", className: String? = nil) throws -> any WorkSource {
        try WorkSources.open([room.path(path)], className: className, library: room.library)
    }

    private func verify(_ source: any WorkSource, due: [String] = []) throws -> VerifiedBatch {
        let grader = Grader.inProcess(GradingEditions(library: room.library))
        return try source.verify(with: grader, by: VerifyRules(deadlines: try Deadlines(due: due))) { _ in }
    }

    private func csv(due: [String] = []) throws -> String {
        let source = try source()
        return try source.export(verify(source, due: due), roster: nil, options: GradebookOptions()).csv
    }

    private func id(_ name: String) throws -> PersonID { try room.store.existingPerson(named: name).id }

    private func startClass() throws -> ClassID {
        try classes.setUp(clock: 0)
        let id = try #require(classes.classes().first).id
        try classes.assignImplicitly(room.library.ids(), to: id)
        return id
    }

    @Test("A folder that was never served has everybody's work, and gets no class by being read")
    func withoutClass() throws {
        try room.store.rename(person: id("Bo"), to: "Bo Chen")
        #expect(try csv(due: ["2026-09-29"]) == "learner,t/base\nAnn,3\nBo Chen,0\n")
        #expect(try classes.classes().isEmpty)
    }

    @Test("The class's deadline and extensions apply, and --due replaces only the deadline")
    func deadlines() throws {
        let classID = try startClass()
        try classes.setAssignments(["t/base": Classroom.monday + 86_400], of: classID)
        #expect(try csv() == "learner,t/base\nAnn,3\nBo,0\n")
        #expect(try verify(source()).results.map(\.points) == [3, 0])
        try classes.setExtension(Classroom.monday + 3 * 86_400, of: "t/base", for: id("Bo"), in: classID)
        #expect(try csv() == "learner,t/base\nAnn,3\nBo,3\n")
        #expect(try csv(due: ["2026-09-01"]) == "learner,t/base\nAnn,0\nBo,3\n")
    }

    @Test("Current names and the class's roster are used, and those without work are listed")
    func roster() throws {
        let classID = try startClass()
        let list = "Student,ID,Section\n\"Lee, Ann\",1,A\n\"Chen, Robert\",2,A\n\"Roy, Al\",3,A\n"
        try classes.setRoster(RosterFile(name: "list.csv", bytes: Array(list.utf8), uploaded: 0), of: classID)
        try classes.setRosterKey("2", of: id("Bo"), in: classID)
        try room.store.rename(person: id("Ann"), to: "Ann Lee")
        _ = try classes.addMember(named: "Cy", to: classID, clock: 0)
        #expect(try csv().hasSuffix("\"Lee, Ann\",1,A,3\n\"Chen, Robert\",2,A,3\n"))
        let batch = try verify(source())
        #expect(batch.results[0].line.contains(": Ann Lee (recorded as Ann), t/base"))
        #expect(try source().notStarted(batch, roster: nil) == ["Al Roy", "Cy"])

        let text = "First name,Last name,ID number,Email address\nRobert,Chen,2,r@example.edu\n"
        let other = try Roster(bytes: Array(text.utf8), name: "other.csv")
        #expect(try source().export(batch, roster: other, options: GradebookOptions()).csv.contains("r@example.edu,3"))
        #expect(try source().notStarted(batch, roster: other) == ["Cy"])
    }

    @Test("The import is the browser's, with the choices that were saved there")
    func savedChoices() throws {
        let classID = try startClass()
        let list = "Student,ID,Section,Lab 1 (7)\nPoints Possible,,,5\nAnn,1,A,\nBo,2,A,\nCy,3,A,4\n"
        let file = RosterFile(name: "list.csv", bytes: Array(list.utf8), uploaded: 0)
        try classes.setRoster(file, of: classID)
        _ = try classes.addMember(named: "Cy", to: classID, clock: 0)
        try classes.setColumnChoices(["t/base": ColumnChoice(target: "0:Lab 1 (7)", maxPoints: 10)], of: classID)
        let rules = CourseRules(store: room.store, library: room.library)
        let grades = try ClassGrader(classes, rules: rules).grades(of: classes.classes()[0])
        #expect(try csv() == ClassImport(grades, roster: Roster(file), of: classID, in: classes).plan.table().csv)
        #expect(try csv().hasSuffix("Ann,1,A,10\nBo,2,A,10\n"))
    }

    @Test("One of several classes must be chosen")
    func severalClasses() throws {
        _ = try startClass()
        let second = try classes.addClass(named: "Evening", labs: room.library.ids())
        try classes.set(.learner, of: id("Bo"), in: second.id, clock: 0)
        #expect(failure { try source() }.hasSuffix("Choose \"My class\" or \"Evening\" with --class."))
        #expect(failure { try source(className: "Morning") }.contains("has no class \"Morning\""))
        #expect(try verify(source(className: "evening")).results.isEmpty)
        try classes.setAccepted(true, #require(classes.attempts(in: second.id).first), in: second.id)
        #expect(try verify(source(className: "evening")).results.map(\.verification.learner) == ["Bo"])
    }

    @Test("Submissions inside a data folder are read with its store, unless the progress file is named")
    func submissions() throws {
        try room.write(room.prepare("Ann").text, to: "data/in/ann.jsonl")
        #expect(try verify(source()).results.count == 3)
        #expect(try verify(source()).strays.isEmpty)
        #expect(try verify(source("data/progress.sqlite")).results.count == 2)
    }
}
