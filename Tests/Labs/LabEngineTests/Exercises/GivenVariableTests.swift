import LabFormat
import Testing

@testable import LabEngine

@Suite struct GivenVariableTests {
    private static let blocks: String = """
        ```shell given
        const inputs = [1, 5, 9], factors = { twice: { by: 2 } }, extra = new Set([4]), day = new Date(0)
        const stored = EJSON.parse('{ "limits": { "list": [1] } }')
        const hidden = (() => { const own = [3]; return () => own })()
        const cache = new Map(), bank = { sent: 0, send() { this.sent++ } }, pairs = [[9, 2], [7, 1]]
        let calls = 0
        const isRight = (f, n) => f(Math.abs(n)) == factors.twice.by * n
        const tryAll = f => ({ inputs, passes: inputs.map(f).length == 3 && [...inputs, ...extra].every(n => isRight(f, n)) })
        const smallest = f => pairs.map(f).join(), first = () => pairs[0]
        ```

        ```exercise test="tryAll(double)" "Double a number"
        const double = n => n
        ```

        ```check "Doubles"
        testResult.passes
        ```

        ```shell solution
        const double = n => cache.set(n, 2 * n).get(n)
        tryAll(double)
        ```

        """

    private static func session(scenario: String = "fixed", extra: String = "") throws -> Session {
        let text = ExerciseTests.text(blocks + extra)
            .replacing("minutes: 5", with: "minutes: 5\nscenario: \(scenario)")
            .replacing("minutes: 5", with: "minutes: 5\nvariables:\n  size: { pick: [big, huge] }")
        return try Session(
            Sample.lab(text), identity: SessionIdentity(lab: "sample/sample", learner: "ann"), mode: .lab)
    }

    @Test(
        "Learners cannot change given data",
        arguments: [
            "inputs.length = 0", "inputs.pop()", "inputs.copyWithin(0, 1)", "extra.clear()", "factors.twice.by = 1",
            "delete factors.twice", "Object.assign(factors, { twice: 1 })", "day.setTime(1)", "day.setHours(1)",
            "stored.limits.list.push(2)", "hidden().pop()", "tryAll(n => n).inputs.pop()", "calls = 1", "calls++",
            "tryAll(n => { inputs.length = 0 })", "tryAll((n, index, all) => all.pop())", "tryAll(inputs.pop)",
            "tryAll(inputs.pop.bind(null))", "pairs.forEach(pair => pair.pop())",
        ])
    func readOnly(code: String) throws {
        var session = try Self.session()
        let errors = session.type(.command(code)).errors
        #expect(errors.map { $0.contains("read-only") } == [true])
    }

    @Test(
        "A test uses the lab's variables and built-ins, not a learner's of the same name",
        arguments: [
            ("const inputs = [0, 0, 0], extra = []", false), ("function isRight() { return true }", false),
            ("var factors = { twice: { by: 1 } }", false), ("const Math = { abs: n => 2 * n }", false),
            ("let inputs = []; inputs = [null]; const double = n => 2 * n", true),
        ], ["fixed", "open"])
    func shadowing(attempt: (code: String, passes: Bool), scenario: String) throws {
        var session = try Self.session(scenario: scenario)
        let starter = attempt.passes ? "" : "const double = n => n\n"
        let result = try ExerciseTests().run(starter + attempt.code, in: &session)
        #expect(!result.hasError)
        #expect(result.isCorrect == attempt.passes)
    }

    @Test(
        "Learners share the lab's objects, and can change what a solution changes or the lab passes to them",
        arguments: [
            ("bank.send(); bank.send(); bank.sent", "2"), ("cache.set(1, 2); cache.size", "1"),
            ("tryAll(n => n).inputs === inputs", "true"), ("smallest(pair => pair.sort()[0])", "2,1"),
            ("[...inputs].reverse().join()", "9,5,1"),
        ])
    func sharing(code: String, output: String) throws {
        var session = try Self.session()
        #expect(session.type(.command(code)).printed == output)
    }

    @Test(
        "A given variable is writable if a solution changes it, also through another name",
        arguments: [
            ("const pair = pairs[0]; pair[0] = 1", true), ("for (const pair of pairs) pair.pop()", true),
            ("pairs.forEach(pair => { pair[0]++ })", true), ("first().pop()", true),
            ("const f = () => { const pairs = []; pairs.push(1) }", false), ("[...pairs].sort()", false),
        ])
    func solutionChanges(code: String, isWritable: Bool) throws {
        var session = try Self.session(extra: "```shell solution \"Other\"\n\(code)\n```\n")
        #expect(session.type(.command("pairs.pop()")).errors.isEmpty == isWritable)
    }

    @Test("Later given code reads the lab's values")
    func laterStep() throws {
        let next = """
            ## Next {.reading}

            ```shell given
            const report = () => `${inputs} of ${size}`
            ```

            """
        var session = try Self.session(extra: next)
        session.type(.command("const inputs = [], size = 'none'; tryAll(n => 2 * n)"), .check, .next)
        #expect(session.handle(.command("/^1,5,9 of (big|huge)$/.test(report())")).printed == "true")
    }
}
