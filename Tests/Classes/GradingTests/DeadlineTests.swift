import Grading
import LabEngine
import LabFormat
import Testing

@Suite("The best result before the deadline counts, over all attempts")
struct DeadlineTests {
    private let room: Classroom
    private let wednesday = Classroom.monday + 2 * 86_400
    private let due = "2026-09-29 12:00Z"

    init() throws { room = try Classroom() }

    private func csv(due: String?) throws -> String {
        try GradebookExport(room.verify(due: due), roster: nil, options: GradebookOptions()).csv
    }

    @Test("Repeating a lab after the deadline does not remove the points that were on time")
    func repeated() throws {
        try room.play("Bo")
        try room.play("Bo", clock: wednesday)
        try room.submit("Bo")
        #expect(try csv(due: due) == "learner,t/base\nBo,3\n")
    }

    @Test("A better late attempt is submitted together with the one that was on time")
    func improved() throws {
        try room.play("Bo", [.hint] + Classroom.solved)
        try room.play("Bo", clock: wednesday)
        try room.submit("Bo")
        #expect(try csv(due: due) == "learner,t/base\nBo,2\n")
        #expect(try csv(due: nil) == "learner,t/base\nBo,3\n")
        #expect(try csv(due: "2026-09-27") == "learner,t/base\nBo,0\n")
        let result = try #require(room.verify(due: due).first)
        #expect(result.verification.points == 3 && result.due?.later == 1)
        #expect(result.line.contains("Attempt 1 (lab) counts, with 2 points before the deadline."))
    }

    @Test("Another learner's attempt inside a submission is ignored")
    func borrowed() throws {
        try room.play("Ann")
        try room.play("Bo", [.check])
        let text = try Submission.text(of: room.prepare("Bo").session, otherAttempts: [room.prepare("Ann").text])
        try room.write(text, to: "in/bo.submission")
        #expect(try csv(due: due) == "learner,t/base\nBo,0\n")
        #expect(try room.verify()[0].line.hasSuffix("was ignored: It belongs to another learner or lab."))
    }

    @Test("Points at the deadline are replayed, whatever the lines of an earlier behaviour record")
    func forged() throws {
        try room.play("Bo", [.command("1"), .command("2")])
        var rows = try room.prepare("Bo").text.split(separator: "\n").map(String.init)
        rows[0].replace(/"behaviour":\d+/, with: "\"behaviour\":9")
        rows[1].replace("\"points\":0", with: "\"points\":3")
        rows[2].replace("\(Classroom.monday)", with: "\(wednesday)")
        let body = rows.dropLast().map { $0 + "\n" }.joined()
        try room.write(body + rows[3].replacing(/[0-9a-f]{64}/, with: SHA256Text.of(body)), to: "in/bo.submission")
        #expect(try csv(due: due) == "learner,t/base\nBo,0\n")
    }

    @Test("Help taken in another mode is named beside the attempt that counts")
    func otherHelp() throws {
        try room.play("Bo", [.hint])
        try room.submit("Bo")
        try room.play("Bo", mode: .challenge)
        try room.write(room.prepare("Bo").text, to: "in/second.submission")
        let results = try room.verify()
        #expect(results[1].line.hasSuffix("Help in other attempts: 1 hint (lab mode, attempt 1)."))
        let json = try JSONLine.encode(ClassReport(results))
        #expect(
            json.contains(
                #""otherHelp":[{"attempt":1,"hints":1,"mode":"lab","practice":false,"revealedBlanks":0,"solutions":0}]"#
            ))
        #expect(json.contains(#""tookHelp":1"#))
    }
}
