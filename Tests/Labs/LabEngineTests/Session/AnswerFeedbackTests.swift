import LabFormat
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("Feedback, units and notations of typed answers")
struct AnswerFeedbackTests {
    private static let feedback = """
        wrong:
          - answer: db.items.countDocuments({ sold: true }) +
              20
            why: |
              Twenty.
              answer: kept
          - { answer: 21, why: Twenty-one. }
        why: Count again.
        """

    private static func lab(_ keys: String, language: String = "en", blocks: String = "") throws -> Lab {
        let quiz = "```quiz points=4\nask: Wie viel von 5 GB?\n\(keys)\n```"
        return try Sample.lab("---\ntitle: A\nlanguage: \(language)\n---\n\n## Ask\n\n\(quiz)\n\n\(blocks)")
    }

    private static func session(_ lab: Lab) throws -> Session {
        try Session(lab, identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
    }

    private static func outcome(of text: String, in lab: Lab) throws -> String {
        var session = try session(lab)
        guard case .answered(_, let right, _)? = session.type(.answer(1, text)).first else {
            #expect(session.value(ofQuiz: 1) == 4)
            return "free"
        }
        return right.map { $0 ? "right" : "wrong" } ?? "waiting"
    }

    @Test(arguments: [
        ("19", nil), ("21", "Twenty.\nanswer: kept\n"), ("1 22 GB", "Twenty-one."), ("7", "Count again."),
    ])
    func aWrongValueGetsTheFirstFeedbackThatMatches(_ text: String, _ why: String?) throws {
        var session = try Self.session(Self.lab("answer: 18\nwithin: 1\n" + Self.feedback))
        #expect(session.type(.answer(1, text)) == [.answered(quiz: 1, right: why == nil, why: why.map { [$0] } ?? [])])
    }

    @Test func aWrongTextGetsItsFeedback() throws {
        var session = try Self.session(Self.lab("text: mongos\nwrong: [{ text: [mongod, shard], why: It stores. }]"))
        #expect(session.type(.answer(1, "Shard")) == [.answered(quiz: 1, right: false, why: ["It stores."])])
        #expect(session.type(.answer(1, "driver")) == [.answered(quiz: 1, right: false, why: [])])
    }

    @Test func aPredictionGetsItsFeedbackAfterTheExperiment() throws {
        let keys = "predict: true\nanswer: db.items.countDocuments()\n" + Self.feedback
        var session = try Self.session(Self.lab(keys, blocks: "```shell\ndb.items.insertOne({ sold: true })\n```\n"))
        #expect(session.type(.answer(1, "21")) == [.answered(quiz: 1, right: nil, why: [])])
        let texts = session.type(.runShown(1)).flatMap { effect -> [String] in
            if case .settled(let result) = effect { result.explanations } else { [] }
        }
        #expect(texts == ["Twenty.\nanswer: kept\n"])
    }

    @Test func aUnitChangesTheEditionAndFeedbackDoesNot() throws {
        let hashes = try ["", Self.feedback, "unit: MB"].map { LabDigest.logic(try Self.lab("answer: 1\n" + $0)) }
        #expect(hashes[0] == hashes[1])
        #expect(hashes[0] != hashes[2])
    }

    @Test(
        arguments: [
            ("answer: 3", true, nil), ("answer: db.items.findOne()", false, "has no value"),
            ("answer: 1 + 1", true, "2 counts as right"), ("text: many", true, "many is refused"),
        ] as [(String, Bool, String?)])
    func theLabTestFindsFeedbackThatIsNeverShown(_ entry: String, _ passes: Bool, _ message: String?) throws {
        let lab = try Self.lab("answer: 2\nwrong:\n  - \(entry)\n    why: No.")
        let report = LabTest(LabEdition(lab: lab, enhancements: [])).run()
        let result = try #require(report.results.first { $0.line == 12 })
        #expect(report.passed == passes)
        #expect((result.failure ?? result.warning ?? "none").contains(message ?? "none"))
    }

    @Test(arguments: [
        ("en", "3.642", "3,642", "3,643"), ("en", "21400", "21.400", "21.500"), ("de", "25", "0,25", "0,26"),
        ("en", "21400\nwithin: 10", "21.405 GB", "21.415 GB"), ("ja", "25\nwithin: 1", "0.26", "0.27"),
    ])
    func anotherNotationIsFree(_ language: String, _ answer: String, _ meant: String, _ wrong: String) throws {
        for (keys, otherwise) in [("", "wrong"), ("predict: true\n", "waiting")] {
            let lab = try Self.lab("\(keys)answer: \(answer)", language: language)
            #expect(try Self.outcome(of: meant, in: lab) == "free")
            #expect(try Self.outcome(of: wrong, in: lab) == otherwise)
        }
    }

    @Test(arguments: [
        ("MB", "25", "right"), ("MB", "25,0 Megabyte", "right"), ("MB", "26 MB", "wrong"), ("MB", "25 GB", "free"),
        ("MB", "0,25", "wrong"), ("%", "25 %", "right"), ("%", "0,3", "free"), ("$", "$25", "right"),
        ("req/s", "25 requests per second", "right"), ("req/s", "25 req/min", "free"), ("×", "25×", "right"),
    ])
    func aDeclaredUnitIsTheOnlyOne(_ unit: String, _ text: String, _ outcome: String) throws {
        #expect(try Self.outcome(of: text, in: Self.lab("answer: 25\nunit: '\(unit)'", language: "de")) == outcome)
    }
}
