import LabFormat
import Testing

@testable import LabEngine

@Suite("A written answer follows its question by its text")
struct ReorderedQuestionTests {
    /// Each word is a question, and `|` starts another step. Its first letter is its model answer.
    private func lab(_ outline: String, origin: LabOrigin = .current) throws -> Lab {
        var text = "---\ntitle: Tides\n---\n"
        for (index, step) in outline.split(separator: "|").enumerated() {
            text += "## Part \(index + 1)\n"
            for ask in step.split(separator: " ") {
                text += "```quiz points=2\nask: \(ask)\nmodel: \(ask.prefix(1))\n```\n"
            }
        }
        return try Sample.lab(text, origin: origin)
    }

    @Test(arguments: [
        ("Ebb Flood", "Flood Ebb", ["1.2", "1.1"]),
        ("Ebb | Flood", "Flood | Ebb", ["2.1", "1.1"]),
        ("Ebb Flood", "Floods Ebbs", ["1.2", "1.1"]),
        ("Ebb Flood", "Storm Ebb Flood", ["1.2", "1.3"]),
        ("Ebb Flood", "Flood Storm", ["gone", "1.1"]),
        ("Ebb Flood", "Low Flood", ["1.1", "1.2"]),
        ("Why Ebb | Why", "Ebb Why | Why", ["1.2", "1.1", "2.1"]),
    ])
    func anEditedLabIsAnotherEdition(old: String, new: String, places: [String]) throws {
        let before = try lab(old)
        let after = try lab(new)
        let mapping = StepMapping(from: before, to: after)
        #expect(LabDigest.logic(before) != LabDigest.logic(after))
        #expect(before.writtenQuestions.map { mapping.writtenQuestion($0.id)?.description ?? "gone" } == places)
    }

    @Test func otherEditionsKeepTheirHashes() throws {
        #expect(try LabDigest.logic(lab("Ebb")) == LabDigest.logic(lab("Low")))
        let stored = try lab("Ebb Flood", origin: .release14)
        #expect(LabDigest.logic(stored) == LabDigest.logic(stored, steps: 1))
    }

    @Test(arguments: [
        ("Flood Ebb", [["Wind."], ["Moon."]]), ("Flood Storm", [["Wind."], []]), ("Low Flood", [["Moon."], ["Wind."]]),
    ])
    func aSubmissionIsVerifiedInAnotherEdition(new: String, answers: [[String]]) throws {
        var session = try Session(lab("Ebb Flood"), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
        _ = session.handle(.write(QuestionID(step: 1, number: 1), "Moon."))
        _ = session.handle(.write(QuestionID(step: 1, number: 2), "Wind."))
        let edition = GradingEdition(LabEdition(lab: try lab(new), enhancements: []), source: "labs")
        let grading = Grading(Array(try Submission.text(of: session).utf8)) { _ in [edition] }
        let questions = try #require(grading.verification.written?.questions)
        #expect(questions.map { $0.versions.map(\.text) } == answers)
    }
}
