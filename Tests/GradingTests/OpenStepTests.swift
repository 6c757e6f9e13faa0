import Grading
import LabEngine
import LabViews
import Testing

@Suite("Where unfinished work ends, in class and verify")
struct OpenStepTests {
    private static let mistakes: [Input] = Array(repeating: .command("db.t.fnid()"), count: 5)

    private func report(_ room: Classroom) throws -> [String] {
        ClassReportText(report: ClassReport(try room.verify()), surface: .plain).lines
    }

    @Test("A learner is stuck without a failed check, and one failed check is not stuck")
    func stuck() throws {
        let room = try Classroom()
        try room.play("ann", Self.mistakes)
        try room.play("bob", [.check])
        for name in ["ann", "bob"] { try room.submit(name) }
        let lines = try report(room)
        #expect(lines[0] == "2 learners, 1 lab, 1 stuck.")
        #expect(lines.contains(["Stuck", "learner ann, lab t/base, step 1, open task It is there, inputs 5, errors in a row 5"]))
        #expect(lines.contains(["In progress", "learner bob, lab t/base, step 1, open task It is there, inputs 1"]))
    }

    @Test("A step that is done but not checked is named, also after many inputs")
    func unchecked() throws {
        let room = try Classroom()
        try room.play("ann", [Classroom.solved[0]] + Array(repeating: .command("1"), count: 40))
        try room.submit("ann")
        #expect(try room.verify()[0].line.contains("0 of 1 steps passed. Step 1 is done, but was not checked."))
        #expect(try report(room).contains("learner ann, lab t/base, step 1, open task done, not checked, inputs 41"))
    }

    @Test("Help in an earlier attempt is named, and finished work has no open step")
    func finished() throws {
        let room = try Classroom()
        try room.play("ann", [.solution(run: false)] + Self.mistakes)
        try room.play("ann")
        try room.submit("ann")
        let lines = try report(room)
        #expect(lines[0].hasSuffix("0 stuck.") && !lines.contains("In progress"))
        #expect(lines.last?.hasSuffix("help taken 1 solution (lab mode, attempt 1)") == true)
    }
}
