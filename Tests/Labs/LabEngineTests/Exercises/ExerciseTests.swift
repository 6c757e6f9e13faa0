import LabFormat
import Testing

@testable import Authoring
@testable import LabEngine

@Suite struct ExerciseTests {
    static let answer = "db.orders.find({ paid: true })"

    static func query(_ answer: String = answer, attributes: String = "", starter: String = "", title: String = "Paid")
        -> String
    {
        "```exercise points=3 \(attributes) \"\(title)\"\n\(starter)\n```\n\n```exercise answer\n\(answer)\n```\n\n"
    }

    static let parts = """
        ```exercise wrong "Filter by paid."
        db.orders.find()
        ```

        ```exercise variant "with a new order"
        const hidden = 99
        db.orders.insertOne({ _id: hidden, paid: true, total: 1 })
        ```

        """

    static let function = """
        ```exercise test="add(7)" "Add an order"
        function add(id) {}
        ```

        ```check "Added"
        db.orders.countDocuments() == 4   // No order was added. Insert one.
        ```

        ```shell solution
        const add = id => db.orders.insertOne({ _id: id })
        add(7)
        ```

        """

    static func text(_ blocks: String) -> String {
        """
        ---
        title: Orders
        difficulty: beginner
        minutes: 5
        modes: [lab, demo, expert]
        sandbox: { shards: 2 }
        ---

        ```shell setup
        db.orders.insertMany([{ _id: 1, paid: true, total: 5 }, { _id: 2, paid: false, total: 5 }, { _id: 3, paid: true, total: 2 }])
        ```

        ## Query

        \(blocks)
        """
    }

    func session(_ blocks: String = query() + parts, mode: Mode = .lab) throws -> Session {
        try Session(
            Sample.lab(Self.text(blocks)), identity: SessionIdentity(lab: "sample/sample", learner: "ann"), mode: mode)
    }

    func run(_ code: String, in session: inout Session, number: Int = 1) throws -> ExerciseResult {
        let effects = session.handle(.exercise(number, code))
        return try #require(effects.last?.exerciseResult, "\(effects)")
    }

    @Test(
        "A right result passes only within the budget",
        arguments: [
            ("db.orders.find({ _id: 2 })", "Correct.", nil),
            (
                "db.orders.find({ paid: false })", "The result is right, but your code reads 3 documents (budget: 1).",
                "Use the index."
            ),
            (
                "db.orders.findOne({ _id: 2 }); db.orders.find({ _id: 2 })",
                "The result is right, but your code sends 2 commands (budget: 1).", nil
            ),
            ("db.orders.find()", "2 extra documents.", nil),
        ] as [(String, String, String?)])
    func budget(code: String, summary: String, advice: String?) throws {
        let wrong = "```exercise wrong \"Use the index.\"\ndb.orders.find().toArray().slice(1, 2)\n```\n"
        let budget = #"budget="documentsRead: 1, commands: 1""#
        var session = try session(Self.query("db.orders.findOne({ _id: 2 })", attributes: budget) + wrong)
        let result = try run(code, in: &session)
        #expect(result.summary == summary)
        #expect(result.advice == advice)
        #expect(session.hasJustMeasuredQuery)
    }

    static let testedFunction = """
        ```shell given
        function testTwice(f) { return { four: f(2), summary: "Tested." } }
        ```

        ```exercise test="testTwice(twice)" "Double a number"
        const twice = x => x
        ```

        ```check "Doubles"
        testResult.four == 4   // It returns {{= testResult.four}}.
        ```

        ```shell solution
        const twice = x => 2 * x
        testTwice(twice)
        ```

        """

    @Test(
        "Checks read what the lab's test has returned, and nothing that the learner makes up",
        arguments: [
            ([], "Run your code first."),
            ([.exercise(1, "const twice = x => x + 1")], "It returns 3."),
            ([.exercise(1, "const twice = x => x + x")], nil),
            (
                [
                    .exercise(
                        1, "async function twice(x) { return (await Promise.all([x].map(async y => 2 * await y)))[0] }")
                ], nil
            ),
            (
                [
                    .command(
                        "testTwice(async (x) => { for await (const y of [x]) return { async f() { return 2 * y } }.f() })"
                    )
                ], nil
            ),
            ([.command("testTwice(x => 4)"), .undo(1)], "Run your code first."),
            ([.command("testTwice(x => 4)"), .command("testTwice(null)")], "Run your code first."),
            ([.command("var testResult = { four: 4 }")], "Run your code first."),
            ([.exercise(1, "const twice = 0; function testTwice() { return { four: 4 } }")], "Run your code first."),
        ] as [([Input], String?)])
    func testResult(inputs: [Input], advice: String?) throws {
        var session = try session(Self.testedFunction)
        for input in inputs { session.type(input) }
        #expect(session.verdictsOfCheck().first?.reasons.first?.message == advice)
        #expect(session.hasPassed(step: 1) == (advice == nil))
    }

    @Test("Runs are free, a solved exercise stays solved, and a replay gives the same points")
    func solving() throws {
        var session = try session()
        let wrong = try run("db.orders.find({})", in: &session)
        #expect(wrong.summary == "1 extra document.")
        #expect(wrong.advice == "Filter by paid.")
        session.type(.check)
        #expect(session.points == 0)
        #expect(try run("db.orders.find().toArray().filter(o => o.paid).reverse()", in: &session).isCorrect)
        session.type(.exercise(1, "5"), .command("db.orders.drop()"), .undo(1), .check)
        #expect(session.points == 3)
        let replayed = try Replay.session(
            session.plan.lab, header: session.journal.header, lines: session.journal.lines, explains: false)
        #expect(replayed.points == 3)
        #expect(replayed.code(of: replayed.step.exercises[0], inStep: 1) == "5")
    }

    @Test(
        "Wrong code gets its message, and changes nothing",
        arguments: [
            ("[{ _id: 1, paid: true, total: 5 }, { _id: 3, paid: true, total: 2 }]", "does not read the data"),
            ("db.orders.find({ _id: { $in: [1, 3] } })", "with a new order"),
            ("db.orders.find({ _id: { $in: [1, 3, typeof hidden == 'number' ? hidden : 0] } })", "with a new order"),
            ("db.orders.deleteMany({}); db.orders.find()", "found nothing"),
            ("db = db.getSiblingDB('other'); db.orders.find()", "found nothing"),
            ("1\ndb.orders.find({ paid true })", "Line 2: "), ("while (true) {}", "steps"),
            ("const a = db.orders.find()", "no result"), ("", "no code"), ("db.orders.find", "with a call"),
            ("Array(100001).fill(0)", "more than 100000"),
        ])
    func wrongCode(code: String, words: String) throws {
        var session = try session()
        let before = session.stateHash()
        let result = try run(code, in: &session)
        #expect(result.summary.contains(words))
        #expect(session.currentVerdicts.map(\.holds) == [false])
        #expect(session.stateHash() == before)
        #expect(try run(Self.answer, in: &session).isCorrect)
    }

    @Test("The data comes from the setups and the shown commands above, whatever the learner has done")
    func labData() throws {
        let insert = { (id: Int) in "```shell\ndb.orders.insertOne({ _id: \(id), paid: true })\n```\n\n" }
        var session = try session(
            "```step\npoints: 0\n```\n\n" + insert(4) + "## Next\n\n" + insert(5) + Self.query() + insert(6))
        session.type(.command("db.orders.drop()"), .next)
        let result = try run(Self.answer, in: &session)
        #expect(result.isCorrect)
        #expect(result.actual?.rows.map { $0.cells[0].text } == ["1", "3", "4", "5"])
        #expect(result.notes.joined().contains("your own data"))
    }

    @Test("With data=sandbox, the learner's data counts, and must not be empty")
    func ownData() throws {
        var session = try session(Self.query(attributes: "data=sandbox"))
        let refused = session.type(.command("db.orders.drop()"), .exercise(1, "[]"))
        #expect(refused.errors == ["Your sandbox does not have the data for this exercise yet."])
        session.type(.command("db.orders.insertOne({ _id: 8, paid: true })"))
        #expect(try run(Self.answer, in: &session).expected?.size == "1 document")
    }

    @Test(
        "A write is graded by its change, and a rounding error counts as 0",
        arguments: [
            ("db.orders.deleteOne({ _id: 2 })", "db.orders.deleteOne({})", false),
            ("db.orders.deleteOne({ _id: 2 })", "db.orders.findOneAndDelete({ _id: 2 })", true),
            ("0.1 + 0.2 - 0.3", "0", true),
        ])
    func verdicts(answer: String, code: String, isCorrect: Bool) throws {
        var session = try session(Self.query(answer))
        #expect(try run(code, in: &session).isCorrect == isCorrect)
    }

    @Test(
        "The order of a final sort counts, apart from ties",
        arguments: [
            ("{ total: -1, _id: -1 }", "", true), ("{ total: 1 }", "", false), ("{ total: 1 }", "order=any", true),
        ])
    func impliedOrder(sort: String, attributes: String, isCorrect: Bool) throws {
        var session = try session(Self.query("db.orders.aggregate([{ $sort: { total: -1 } }])", attributes: attributes))
        #expect(try run("db.orders.find().sort(\(sort))", in: &session).isCorrect == isCorrect)
    }

    @Test("The expected table has the answer's names, and no ignored fields")
    func expectedColumns() throws {
        var session = try session(Self.query(attributes: "ignore=_id anyname=total"))
        #expect(session.expectedTable(of: session.step.exercises[0])?.columns.map(\.text) == ["paid", "total"])
        let result = try run("db.orders.find({}, { paid: 1, spent: '$_id' })", in: &session)
        #expect(result.expected?.columns.map(\.text) == ["paid", "total"])
    }

    @Test("Hints together cost at most half of the step's points")
    func hintCosts() throws {
        var session = try session(Self.query() + "```hint\nFirst\n```\n\n```hint\nSecond\n```")
        session.type(.hint)
        #expect(session.costs.hint == 0)
        session.type(.hint, .exercise(1, Self.answer), .check)
        #expect(session.points == 2)
    }

    @Test("Only attributes that affect verdicts change the edition")
    func editions() throws {
        func logic(_ attributes: String) throws -> String {
            LabDigest.logic(try Sample.lab(Self.text(Self.query(attributes: attributes))))
        }
        #expect(try Set(["", "keep", "ignore=total", "anyname=total"].map(logic)).count == 4)
        #expect(try logic("equivalent=one") == logic(""))
    }

    @Test("Expert mode gives only names and counts")
    func expertMode() throws {
        var session = try session(mode: .expert)
        let result = try run("db.orders.find()", in: &session)
        #expect(result.expected == nil)
        #expect(result.advice == nil)
        #expect(result.actual?.rows.map(\.mark) == [nil, nil, nil])
        #expect(session.expectedTable(of: session.step.exercises[0]) == nil)
    }

    @Test("The next hint is that of the open exercise")
    func hints() throws {
        var session = try session(
            Self.query() + "```hint\nFirst\n```\n\n" + Self.query(title: "Again") + "```hint\nSecond\n```")
        session.type(.exercise(1, Self.answer), .hint, .hint)
        #expect(session.hintsShown.map(\.trimmed) == ["Second", "First"])
    }

    @Test("The result names the shards that the query asked")
    func shards() throws {
        var session = try session(
            "```shell setup\nsh.shardCollection('test.parts', { k: 'hashed' })\n```\n\n" + Self.query())
        #expect(try run("db.parts.find()", in: &session).notes.joined().contains("2 of 2 shards"))
        #expect(
            try run("db.parts.aggregate([{ $sort: { a: 1 } }, { $match: { k: 1 } }])", in: &session).notes.joined()
                .contains("1 of 2 shards"))
        #expect(try run(Self.answer, in: &session).notes.isEmpty)
    }

    @Test("The answer is the solution")
    func solution() throws {
        var (solved, givenUp) = (try session(), try session())
        solved.type(.solution(run: true), .check)
        #expect(solved.points == 1)
        givenUp.type(.giveUp)
        #expect(givenUp.debrief(ofStep: 1, allowsSolutions: true)?.solutions.map(\.text) == [Self.answer])
    }

    @Test("A regrade follows an exercise that has moved, and applies a new variant")
    func regrading() throws {
        var session = try session(Self.query())
        session.type(.exercise(1, "db.orders.find({ paid: true, total: { $gt: 1 } })"), .check)
        for (blocks, points) in [
            (Self.query("db.orders.find()", title: "All") + Self.query(), 3), (Self.query() + Self.parts, 0),
        ] {
            let lab = try Sample.lab(Self.text(blocks))
            #expect(LabDigest.logic(lab) != session.journal.header.logic)
            let regraded = try Replay.regraded(
                in: lab, from: session.plan.lab, header: session.journal.header, lines: session.journal.lines)
            #expect(regraded.points == points)
        }
    }

    @Test("A function runs from the step's start, as one input to undo")
    func functionExercise() throws {
        var session = try session(Self.function)
        let code = "const add = id => db.orders.insertOne({ _id: id })"
        #expect(try run("function add() {}", in: &session).summary == "No order was added.")
        session.type(.command("db.orders.drop()"))
        #expect(try run(code, in: &session).isCorrect)
        #expect(try run(code, in: &session).isCorrect)
        #expect(try run("db.orders.drop()\nnothing()", in: &session).errorLine == 2)
        #expect(!session.holdsAllChecks)
        session.type(.undo(1))
        #expect(session.holdsAllChecks)
        session.type(.undo(2))
        #expect(!session.holdsAllChecks)
        #expect(session.lastResult(of: session.step.exercises[0]) == nil)
        var lesson = Lesson(try self.session(Self.function, mode: .demo))
        for node in lesson.session.step.nodes { lesson.play(node) }
        lesson.solve(["check-1"])
        #expect(lesson.entries.map(\.input) == [.exercise(1, session.step.exercises[0].starter), .exercise(1, code)])
    }

    @Test("The line of an input gives that input", arguments: ["db.a.find()", "2 + 2", "a = 1\n{\nb\n}"])
    func typedLine(code: String) {
        #expect(TypedLine(Input.exercise(2, code).line()) == .input(.exercise(2, code)))
    }

    static let plantedFaults: [(String, String?)] = [
        (query() + parts, nil), (function, nil),
        (
            query("db.orders.find().sort({ total: -1 }).limit(2)", attributes: "order=total hardcoded=practice"),
            "without its sort"
        ),
        (query(starter: answer), "already passes"), (query("db.orders.find({ $x: 1 })"), "The answer fails"),
        (query() + "```exercise answer\ndb.orders.find()\n```", "disagrees"),
        (query() + "```exercise wrong \"Ids\"\ndb.orders.find({ paid: { $ne: false } })\n```", "wrong answer passes"),
        (query() + "```exercise variant \"again\"\ndb.orders.insertOne({ _id: 1 })\n```", "The variant fails"),
        (query("db.orders.find().limit(1)"), "depends on the order"),
        (
            query(
                "db.orders.aggregate([{ $group: { _id: '$paid', n: { $max: '$total' } } }, { $sort: { n: 1 } }, { $limit: 1 }])"
            ), "depends on the order"
        ),
        (
            query("db.orders.find({}, { paid: 1 }).sort({ total: 1, _id: 1 })", attributes: "ignore=_id"),
            "reverse order passes"
        ),
        (query("db.orders.find().toArray().sort((a, b) => b._id - a._id)"), "reverse order passes"),
        (query("db.orders.find().sort({ _id: -1 }).toArray().map(order => order._id)"), "`order=value`"),
        (query("db.orders.find().sort({ _id: -1 }).toArray().map(order => order._id)", attributes: "order=value"), nil),
        (
            query("db.orders.aggregate([{ $sort: { _id: 1 } }, { $limit: 2 }])", attributes: "order=any"),
            "lists the ids"
        ),
        (query(), nil), (query("db.orders.deleteMany({ paid: true })"), nil),
        (query("db.orders.aggregate([{ $match: { paid: true } }])"), nil),
        (query("db.orders.findOne({ paid: false })"), "lists the ids"),
        (query(attributes: "hardcoded=practice"), nil),
        (query(attributes: "order=price"), "no field `price`"),
        (query("db.orders.find({ paid: 5 })"), "passes without a query"),
        (query("db.orders.find({ paid: 5 })", attributes: "hardcoded=practice"), "finds nothing"),
    ]

    @Test("The lab test finds planted faults", arguments: plantedFaults)
    func proofs(blocks: String, words: String?) throws {
        let proof = StepProof(entry: try session(blocks))
        let results =
            proof.exerciseErrors() + proof.exercises(solvedAt: proof.solution(proof.routes[0]).end, isStrict: true)
        let finding = results.compactMap { $0.failure ?? $0.warning }.first
        #expect(words.map { finding?.contains($0) == true } ?? (finding == nil), "\(finding ?? "")")
    }

    @Test("A numbered list in an option keeps its lines")
    func listInOption() {
        let texts = Substitution([String: String]()).texts(of: "1. Stop\nit\n2. Start")
        #expect(texts.split(separator: .lineBreak).count == 2)
    }

    static let misplacedBlocks: [(String, String)] = [
        ("```exercise \"Paid\"\n```", "has no answer"), (parts + query(), "no exercise above"),
        (function + parts, "cannot have answers"), (query(attributes: "data=mine"), "not a valid value"),
        ("```exercise\nold\n```\n\n" + query(), "has no title"), (query("db.orders.fnd()"), "fnd"),
        (query(attributes: "keep data=sandbox"), "cannot be combined"),
        (query("db.orders.find().sort({ total: 1 }).limit(2)"), "whether the order counts"),
        ("```js guide\n1\n```\n\n" + query(), "in every mode"),
        ("```gudie\nLook.\n```\n\n" + query(), "in every mode"),
        ("```Guides\nLook.\n```\n\n" + query(), "in every mode"),
        (
            "```quiz\nask: Which?\noptions:\n  - { text: \"if (a)\\n  b()\", right: true }\n  - { text: No, why: No. }\n```",
            "on one line"
        ),
        (query(attributes: "anyname=a.b"), "nested"),
        (query(attributes: "ignore=total order=total"), "is ignored"),
    ]

    @Test("Lint names a misplaced or missing block", arguments: misplacedBlocks)
    func lint(blocks: String, words: String) {
        #expect(ScenarioLab.lint(Self.text(blocks)).map(\.message).joined().contains(words))
    }
}
