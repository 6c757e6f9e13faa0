import LabFormat
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("Questions with a plain-text answer")
struct TextAnswerTests {
    private static func lab(_ quiz: String) throws -> Lab {
        try Sample.lab(Sample.head + "## Ask\n\n```step\nminutes: 10\n```\n\n```quiz points=4\n\(quiz)\n```\n")
    }

    private static func session(_ quiz: String) throws -> Session {
        try Session(lab(quiz), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
    }

    @Test(
        "Every spelling is accepted, ignoring case and spacing, and nothing is calculated",
        arguments: [
            ("2026-10-15", true), (" 15  october ", true), ("2001", false), ("15", false), ("15October", false),
        ])
    func spellings(_ answer: String, _ isRight: Bool) throws {
        var session = try Self.session("ask: When?\ntext: [2026-10-15, 15 October]")
        #expect(session.type(.answer(1, answer)) == [.answered(quiz: 1, right: isRight, why: [])])
        session.type(.check)
        #expect(session.points == (isRight ? 4 : 0))
    }

    @Test("Variables are replaced")
    func variables() throws {
        var session = try Self.session("ask: Which?\ntext: very ${size}")
        let answer = session.plan.replaced("very ${size}")
        #expect(session.type(.answer(1, answer)) == [.answered(quiz: 1, right: true, why: [])])
    }

    @Test("The lab test answers with the first spelling")
    func proof() throws {
        let report = LabTest(LabEdition(lab: try Self.lab("ask: Which?\ntext: movePrimary"), enhancements: [])).run()
        #expect(report.passed, "\(report.failures)")
    }

    @Test("The spellings are part of the edition")
    func edition() throws {
        let editions = try ["text: a", "text: b", "text: [a, b]", "answer: a"].map {
            LabDigest.logic(try Self.lab("ask: Which?\n\($0)"))
        }
        #expect(Set(editions).count == 4)
    }

    @Test("A table in the question is left out of the verdict")
    func table() throws {
        var session = try Self.session("ask: |\n  Which?\n\n  | a |\n  |---|\n  | 1 |\ntext: a")
        #expect(session.verdictsOfCheck().map(\.title) == ["Which?"])
    }
}
