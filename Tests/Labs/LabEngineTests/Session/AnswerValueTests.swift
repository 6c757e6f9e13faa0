import LabFormat
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("Answers are compared by value")
struct AnswerValueTests {
    private static func lab(_ blocks: String) throws -> Lab {
        try Sample.lab(Sample.head + "## Ask\n\n```step\nminutes: 10\n```\n\n\(blocks)\n")
    }

    private static func quiz(_ keys: String) -> String {
        "```quiz points=4\nask: How many MB per second do the servers move after 5 minutes?\n\(keys)\n```"
    }

    private static func session(_ blocks: String) throws -> Session {
        try Session(lab(blocks), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
    }

    private static func check(_ keys: String, right: [String], wrong: [String], unreadable: [String] = []) throws {
        let start = try session(quiz(keys))
        for text in right + wrong + unreadable {
            var session = start
            let effects = session.type(.answer(1, text))
            if unreadable.contains(text) {
                #expect(effects.refusals.count == 1, "\(keys): \(text.prefix(50))")
                #expect(session.records[0].quizzes == start.records[0].quizzes)
            } else {
                #expect(effects == [.answered(quiz: 1, right: right.contains(text), why: [])], "\(keys): \(text)")
            }
            #expect(session.stateHash() == start.stateHash())
        }
    }

    @Test func numbers() throws {
        try Self.check("answer: 0.33\nwithin: 0.01", right: ["0.34", ".32"], wrong: ["0.3401"])
        try Self.check("answer: 100/3", right: ["33.3333333"], wrong: ["33.3"], unreadable: ["100/3"])
        try Self.check("answer: 0.1 + 0.2 - 0.3", right: ["0"], wrong: ["0.0001"])
        try Self.check("answer: 5e9", right: ["5,000,000,000", "Long('5000000000')"], wrong: ["5000000001"])
    }

    @Test func units() throws {
        try Self.check(
            "answer: 22", right: ["22", "22 MB", "22mb/s", "22 megabytes per second", "1 22 MB"], wrong: ["23 MB"],
            unreadable: ["22 GB", "23 GB", "22 minutes", "22k", "$22", "22 or 23", "MB", "nan", " "])
        try Self.check("answer: 1", right: ["1 server"], wrong: ["2 servers"], unreadable: ["1 500"])
        #expect(QuestionUnits(question: "How many of 100 requests fail?").contains("%"))
        #expect(QuestionUnits(question: "What does it cost, in dollars?").contains("$"))
    }

    @Test(arguments: ["", "predict: true\n"])
    func aFractionForAPercentageCostsNothing(_ keys: String) throws {
        let blocks = "```quiz points=4\nask: What percentage of the data moves?\n\(keys)answer: 36.4\n```"
        var session: Session = try Self.session(blocks)
        #expect(session.type(.answer(1, "0.364")).refusals.first?.message.contains("asks for a percentage") == true)
        #expect(session.value(ofQuiz: 1) == 4)
        session = try Self.session(blocks.replacing("36.4", with: "0.5"))
        #expect(session.type(.answer(1, "0.364")).refusals.isEmpty)
        #expect(!QuestionUnits(question: "At 80 % load, how many servers are busy?").asksForPercentage)
    }

    @Test func texts() throws {
        try Self.check("answer: ('M30')", right: ["'M30'", "“m30”", "1 M30"], wrong: ["'M40'"], unreadable: ["''"])
        try Self.check("text: the database's primary", right: ["The database’s primary"], wrong: ["primary"])
        try Self.check("text: 1 October", right: ["1 October", "1 1 October"], wrong: ["October"])
        try Self.check("text: 1.10", right: ["1.10"], wrong: ["1.1"])
    }

    @Test(arguments: ["answer: ({ a: 1, b: 'hashed' })", #"text: '{ a: 1, b: "hashed" }'"#])
    func documents(_ keys: String) throws {
        try Self.check(
            keys, right: ["{ a: 1, b: 'hashed' }", #"{"a":1.0,"b":"hashed"}"#, "{a:1,b:‘hashed’,}"],
            wrong: ["{ b: 'hashed', a: 1 }", "{ a: -1, b: 'hashed' }", "{ a: '1', b: 'hashed' }", "{ a: 1 }"],
            unreadable: ["{ a: 1", "a", "{ a: 1, b: hashed }"])
    }

    @Test func otherTypes() throws {
        try Self.check("answer: 1 < 2", right: ["True", "yes"], wrong: ["false"], unreadable: ["maybe"])
        try Self.check(
            "answer: ISODate('2026-10-15')", right: ["2026-10-15"], wrong: ["2026-10-16"], unreadable: ["15"])
        let list = """
            [ObjectId('0123456789abcdef01234567'), ISODate('2026-10-15'), Long(5), Decimal128('1.5'), MinKey(), null, \
            Timestamp(1, 2), UUID('01234567-89ab-4def-8123-456789abcdef'), /a/i]
            """
        let printed = try Self.session(Self.quiz("text: a")).printed(list)
        try Self.check("answer: (\(list))", right: [list, printed], wrong: ["[]"])
    }

    @Test("An answer is never run", arguments: ["answer: 2", "answer: ([2])"])
    func code(_ keys: String) throws {
        let nested = ["[", "(", "- ", "{a:", #"{"a":"#].map { String(repeating: $0, count: 2_000) }
        let code = [
            "1+1", "[1 + 1]", "cluster.shards().length", "Long(cluster.shards().length)", "[...[2]]", "[`${2}`]",
            "db.items.insertOne({})", "(() => { while (true); })()", #"[{ "\u0000": 1 }]"#, "[Timestamp(-1, 1e99)]",
        ]
        try Self.check(keys, right: [], wrong: [], unreadable: code + nested)
    }

    @Test("An unreadable prediction costs nothing, even before its answer has a value")
    func prediction() throws {
        let quiz = Self.quiz("predict: true\nanswer: db.items.findOne().sizes")
        var session = try Self.session(quiz + "\n\n```shell\ndb.items.insertOne({ sizes: [2] })\n```")
        #expect(session.type(.answer(1, "[2")).refusals.count == 1)
        session.type(.answer(1, "[ 2 ]"), .runShown(1), .check)
        #expect(session.points == 4)
    }

    @Test("A file accepts any spelling of a document, but no extra quotes", arguments: [("main", 4), ("'main'", 0)])
    func file(_ user: String, _ points: Int) throws {
        var session = try Self.session("```fill a.ini points=4\nkey={{{ a: 1 } | the key}}\nuser={{main | who}}\n```")
        session.type(.fill(1, "{a:1}"), .fill(2, user), .check)
        #expect(session.points == points)
    }

    @Test(
        "The lab test warns about a long fraction", arguments: [("100/3", 1), ("100/3\nwithin: 1", 0), ("0.1 * 3", 0)])
    func fraction(_ answer: String, _ warnings: Int) throws {
        let report = LabTest(LabEdition(lab: try Self.lab(Self.quiz("answer: \(answer)")), enhancements: [])).run()
        #expect(report.passed)
        #expect(Set(report.results.compactMap(\.warning)).count == warnings)
    }
}
