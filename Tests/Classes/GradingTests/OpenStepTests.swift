import Classroom
import Grading
import LabEngine
import LabLibrary
import LabTerminal
import LabViews
import Storage
import Testing

@Suite("Where unfinished work ends, in class and verify")
struct OpenStepTests {
    private static let mistakes: [Input] = Array(repeating: .command("db.t.fnid()"), count: 5)

    private func report(_ room: Classroom) throws -> [String] {
        ClassReportText(report: ClassReport(try room.verify()), surface: .plain).lines
    }

    @Test("A learner can be stuck without a failed check, and one failed check does not make them stuck")
    func stuck() throws {
        let room = try Classroom()
        try room.play("ann", Self.mistakes)
        try room.play("bob", [.check])
        for name in ["ann", "bob"] { try room.submit(name) }
        let lines = try report(room)
        #expect(lines[0] == "2 learners, 1 lab, 1 stuck.")
        #expect(lines.contains(["Stuck", "ann, t/base, step 1: 5 inputs, 5 errors in a row", "  [ ] It is there"]))
        #expect(lines.contains(["In progress", "bob, t/base, step 1: 1 input"]))
    }

    @Test("A step that is done but not checked is named, also after many inputs")
    func unchecked() throws {
        let room = try Classroom()
        try room.play("ann", [Classroom.solved[0]] + Array(repeating: .command("1"), count: 210))
        try room.submit("ann")
        #expect(try room.verify()[0].line.contains("0 of 1 steps passed. Step 1 is done, but was not checked."))
        #expect(try report(room).contains("ann, t/base, step 1: done, not checked, 211 inputs"))
    }

    @Test("Help in an earlier attempt is named, and finished work has no open step")
    func finished() throws {
        let room = try Classroom()
        try room.play("ann", [.hint] + Self.mistakes)
        try room.play("ann")
        try room.submit("ann")
        let lines = try report(room)
        #expect(lines[0].hasSuffix("0 stuck.") && !lines.contains("In progress"))
        #expect(lines.last?.hasSuffix("help taken 1 hint (lab mode, attempt 1)") == true)
    }

    @Test("In a data folder, a learner who asks for help is stuck, and one who left long ago is not")
    func dataFolder() throws {
        let room = try Classroom(isOnDisk: true)
        let now = WallTime.now()
        try room.play("ann", Self.mistakes, clock: now - 86_400)
        try room.play("bob", Self.mistakes, clock: now)
        try room.play("eve", [.check], clock: now)
        let classes = ClassStore(room.store)
        try classes.setUp(clock: 0)
        let question = HelpQuestion(lab: "t/base", step: 1, text: "How?")
        let (eve, classID) = (try room.store.existingPerson(named: "eve").id, try classes.classes()[0].id)
        try classes.assignImplicitly(["t/base"], to: classID)
        _ = try classes.askForHelp(question, by: eve, in: classID, clock: now)
        let source = try WorkSources.open([room.path("data")], className: nil, library: room.library)
        let grader = Grader.inProcess(GradingEditions(library: room.library))
        let batch = try source.verify(with: grader, by: VerifyRules()) { _ in }
        let lines = ClassReportText(report: ClassReport(batch.results), surface: .plain).lines
        #expect(lines[0] == "3 learners, 1 lab, 2 stuck.")
        #expect(lines.contains("eve, t/base, step 1: asks for help, 1 input"))
        #expect(lines.contains(["In progress", "ann, t/base, step 1: 5 inputs, 5 errors in a row"]))
    }
}
