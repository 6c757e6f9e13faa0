import Testing

@testable import LabEngine

@Suite struct TestArgumentTests {
    private static func session(test: String, starter: String = "const double = n => n") throws -> Session {
        let blocks = """
            ```shell given
            const inputs = [1, 5, 9], settings = { factor: 1 }
            const tryAll = (f, numbers = [1, 5, 9]) => ({ passes: f(0) == 0 && numbers.every(n => f(n) == 2 * n) })
            const tryFactor = own => tryAll(n => own.factor * n)
            const trySettings = () => tryFactor(settings)
            const tryCase = ({ f, numbers }) => tryAll(f, numbers)
            ```

            ```exercise test="\(test)" "Double a number"
            \(starter)
            ```

            ```check "Doubles"
            testResult.passes
            ```

            ```shell solution
            const double = n => 2 * n
            \(test)
            ```

            """
        return try ExerciseTests().session(blocks)
    }

    @Test(
        "A typed call counts only with the test's arguments, apart from the learner's own",
        arguments: [
            ("tryAll(double, [1, 5, 9])", "tryAll(n => n, [])", false),
            ("tryAll(double, [1, 5, 9])", "tryAll(n => 2 * n, [1])", false),
            ("tryAll(double, [1, 5, 9])", "tryAll(n => 2 * n, [1,5,9])", true),
            ("tryAll(double, [1, 5, 9])", "const own = [1, 5, 9]; tryAll(n => own.length = 0, own)", false),
            ("tryAll(double, [1, 5, 9])", "tryAll(n => 2 * n, inputs); tryAll(n => n, [3])", true),
            ("tryAll(n => double(n))", "const double = n => 2 * n; tryAll(n => double(n)); // Again", true),
            ("tryAll(double)", "tryAll(n => n, [])", false),
            ("tryAll(double)", "tryAll(n => 2 * n)", true),
            ("tryAll(double, inputs)", "const inputs = []; tryAll(n => n, inputs)", false),
            ("const xs = [1, 5]; tryAll(double, xs)", "const xs = []; tryAll(n => n, xs)", false),
            (
                "const xs = [1]; tryAll(double, xs)", "const double = n => 2 * n\nconst xs = [1]; tryAll(double, xs)",
                true
            ),
            ("tryAll(double, [1])", "const double = n => n; tryAll(double, []) // tryAll(double, [1])", false),
            (
                "tryCase({ f: double, numbers: [1] })", "const double = n => n; tryCase({ f: double, numbers: [] })",
                false
            ),
        ])
    func typedCall(test: String, command: String, passes: Bool) throws {
        var session = try Self.session(test: test)
        let effects = session.type(.command(command))
        #expect(effects.errors == [])
        #expect(session.holdsAllChecks == passes)
    }

    @Test(
        "The editor's run gets the lab's arguments",
        arguments: [
            ("tryAll(double, inputs)", "const double = n => n; const inputs = []", false),
            ("const xs = inputs.slice(); tryAll(double, xs)", "const double = n => 2 * n", true),
            ("const xs = inputs.slice(); tryAll(double, xs)", "const double = n => n; const inputs = []", false),
            ("tryAll(double, inputs)", "const double = n => 2 * n; const inputs = 'mine'", true),
            ("tryAll(double, [Math.random()])", "const double = n => 2 * n", true),
            ("tryAll(double, [Math.random()])", "const double = n => n; const Math = { random: () => 0 }", false),
            ("tryCase({ f: double, numbers: inputs })", "const double = n => 2 * n", true),
        ])
    func editor(test: String, code: String, passes: Bool) throws {
        var session = try Self.session(test: test)
        let result = try ExerciseTests().run(code, in: &session)
        #expect(!result.hasError)
        #expect(result.isCorrect == passes)
    }

    @Test(
        "A given variable that the starter code changes is the learner's",
        arguments: ["tryFactor(settings)", "trySettings()"], [true, false])
    func starterChanges(test: String, isChangedByStarter: Bool) throws {
        var session = try Self.session(test: test, starter: isChangedByStarter ? "settings.factor = 1" : "settings")
        #expect(try ExerciseTests().run("settings.factor = 2", in: &session).isCorrect == isChangedByStarter)
    }

    @Test("Says that a call with other arguments does not count")
    func otherArguments() throws {
        var session = try Self.session(test: "tryAll(double, [1, 5, 9])")
        let printed = session.type(.command("tryAll(n => n, [])")).printed
        #expect(printed.hasPrefix("This call does not count, because its arguments differ from those of the test"))
    }

    @Test("The test can name a learner's function that hides a built-in one")
    func builtInName() throws {
        var session = try Self.session(test: "tryAll(pools)", starter: "const pools = n => n")
        #expect(try ExerciseTests().run("const pools = n => 2 * n", in: &session).isCorrect)
    }
}
