import LabFormat
import TestSupport
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("The lab test finds what is wrong with a lab")
struct LabTestTests {
    /// All failures, not only the first.
    private func failures(_ text: String) throws -> [String] {
        var options = LabTest.Options()
        options.keepsGoing = true
        return try report(text, options).failures.map { "\($0.kind.rawValue) \($0.subject): \($0.failure ?? "")" }
    }

    private func report(_ text: String, _ options: LabTest.Options) throws -> LabReport {
        LabTest(LabEdition(lab: try SampleLab.parsed(text), enhancements: []), options: options).run()
    }

    @Test("A correct lab passes with several seeds")
    func sound() throws {
        var options = LabTest.Options()
        options.seeds = 3
        let report = try report(SampleLab.everyBlock, options)
        #expect(report.failures == [])
        #expect(report.passed)
        let kinds = Set(report.results.map(\.kind))
        #expect(kinds == [.begins, .untouched, .solution, .wrong, .keep, .blanks, .repeats, .documents])
    }

    @Test("A check that passes before any input")
    func untouched() throws {
        let text = SampleLab.everyBlock.replacing(
            "db.items.findOne({ _id: 1 }) != null   // There is no item 1.", with: "true   // Nothing.")
        #expect(
            try failures(text).contains(
                "untouched Items: 1 of its 3 assertions pass before the learner has done anything. All of them must fail at that point."
            ))
    }

    @Test("A solution that does not pass")
    func solution() throws {
        let found = try failures(
            SampleLab.everyBlock.replacing("countDocuments() == 3 ", with: "countDocuments() == 4 "))
        #expect(found.contains { $0.hasPrefix("solution the step's own commands: These tasks fail: \"Items\"") })
    }

    @Test("A wrong answer that fails a different check than it names")
    func wrong() throws {
        let text = SampleLab.everyBlock.replacing(
            "\"one only\" fails=\"Items\"", with: "\"one only\" fails=\"Nothing lost\"")
        #expect(
            try failures(text).contains("wrong one only: It should fail \"Nothing lost\", but fails \"Items\"."))
    }

    @Test("A keep that nothing breaks")
    func keep() throws {
        let text = SampleLab.everyBlock.replacing(
            "\"cleared first\" fails=\"Nothing lost\" fails=\"Items\"", with: "\"cleared first\" fails=\"Items\"")
        let found = try failures(text)
        #expect(found.contains { $0.hasPrefix("keep Nothing lost: No wrong answer breaks it.") })
    }

    @Test("Blanks that do not matter")
    func blanks() throws {
        let text = SampleLab.everyBlock.replacing("{{1 | the next number}}", with: "1").replacing(
            "db.items.insertOne({ _id: 2, size: \"${size}\" })",
            with: "db.items.insertOne({ _id: 2, size: \"${size}\" })\nprint({{1 | any}})")
        #expect(
            try failures(text).contains(
                "blanks blanks in lab mode: The step passes with its blanks left empty. Put the blanks on values that a check depends on."
            ))
    }

    @Test("Expected output that differs from the actual output")
    func output() throws {
        let shell = "```shell\ndb.items.insertOne({ _id: 3 })\n```\n"
        let right = SampleLab.everyBlock.replacing(
            shell, with: shell + "\n```output\n{ acknowledged: true, ... }\n```\n")
        let wrong = SampleLab.everyBlock.replacing(
            shell, with: shell + "\n```output\n{ acknowledged: false, ... }\n```\n")
        #expect(try failures(right) == [])
        #expect(
            try failures(wrong).contains {
                $0.hasPrefix("output ") && $0.contains("\n+ { acknowledged: true")
            })
    }

    @Test("A set-up that fails")
    func setup() throws {
        let found = try failures(
            SampleLab.everyBlock.replacing("db.list.insertOne({ _id: \"seen\" })", with: "db.list.insertOne(5)"))
        #expect(found.contains { $0.hasPrefix("begins step 3: sample/sample: the setup on line") })
    }

    /// The shop with a line before the last command of its third step, which fails.
    private func shop(failing note: String = "", output: String = "") -> String {
        let shell = "```shell\ndb.items.insertOne({ _id: 3 })\n```\n"
        return SampleLab.everyBlock.replacing(
            shell,
            with: "```shell\ndb.items.insertOne({ _id: 0 })\(note)\ndb.items.insertOne({ _id: 3 })\n```\n\(output)")
    }

    @Test("A command that fails in a solution is named with its line and error, even if the step passes")
    func failingCommand() throws {
        let text = shop()
        let line =
            try #require(
                text.split(separator: "\n", omittingEmptySubsequences: false)
                    .firstIndex(of: "db.items.insertOne({ _id: 0 })")) + 1
        let found = try report(text, LabTest.Options()).failures
        #expect(Set(found.map(\.line)) == [line])
        #expect(found.first?.failure?.hasPrefix("The command on line \(line) fails: MongoServerError") == true)
    }

    @Test("A command may fail if a note or the output below says so")
    func expectedError() throws {
        #expect(try failures(shop(failing: "   // fails: E11000")) == [])
        #expect(try failures(shop(output: "\n```output\n...MongoServerError...\n```\n")) == [])
        #expect(try failures(shop(output: "\n```output\n...\n```\n")) != [])
    }

    @Test("A learner's run ends at its first failure")
    func firstFailure() throws {
        let text = SampleLab.everyBlock.replacing(
            "\"one only\" fails=\"Items\"", with: "\"one only\" fails=\"Nothing lost\""
        )
        .replacing(
            "\"too many\" fails=\"Item 3\"\ndb.items.insertOne({ _id: 3 })\n",
            with: "\"too many\" fails=\"Item 3\"\n")
        #expect(try report(text, LabTest.Options()).failures.map(\.subject) == ["one only"])
        #expect(try failures(text).count == 2)
    }

    @Test("A wrong answer that fails a different check is reported with its first error")
    func wrongWithError() throws {
        let text = SampleLab.everyBlock.replacing(
            "fails=\"Item 3\"\ndb.items.insertOne({ _id: 3 })\ndb.items.insertOne({ _id: 4 })",
            with: "fails=\"Item 3\"\ndb.items.insertOne({ _id: 0 })\ndb.items.insertOne({ _id: 4 })")
        let found = try #require(try failures(text).first)
        #expect(found.contains("It should fail \"Item 3\", but fails no check. First error, on line "))
        #expect(found.contains("MongoServerError"))
    }

    @Test("One step is tested alone, after those before it are solved")
    func oneStep() throws {
        var options = LabTest.Options()
        options.step = 3
        let report = try report(SampleLab.everyBlock, options)
        #expect(report.failures == [])
        #expect(Set(report.results.compactMap(\.step)) == ["Write the list"])
        #expect(report.results.contains { $0.kind == .wrong })
    }

    @Test("Reports a command that can be removed without effect, unless a note allows it")
    func mutants() throws {
        var options = LabTest.Options()
        options.step = 3
        options.mutants = true
        func survivors(_ text: String) throws -> [String] {
            try report(text, options).failures.filter { $0.kind == .mutant }.map(\.subject)
        }
        // No wrong answer leaves the list unwritten.
        let assertion = "files.read(\"list.properties\").includes(\"count=\")"
        options.listsAdvice = true
        #expect(
            try report(SampleLab.everyBlock, options).results.filter { $0.subject == "not tested" }.map {
                $0.advice?[0].hasSuffix(assertion)
            } == [true])
        options.listsAdvice = false
        let noted = SampleLab.everyBlock.replacing(assertion, with: "// mutant ok: the file is graded\n\(assertion)")
        #expect(try survivors(noted) == [])
        let shell = "```shell\ndb.items.insertOne({ _id: 3 })\n"
        let shown = "db.other.insertOne({ _id: 1 })"
        let other = shown.replacing("1", with: "{{1 | an id}}")
        #expect(try survivors(noted.replacing(shell, with: shell + shown + "\n")) == [])
        #expect(try survivors(noted.replacing(shell, with: shell + other + "\n")) == [shown])
        #expect(try survivors(noted.replacing(shell, with: shell + other + "   // mutant ok: as it is\n")) == [])
        // Reads and waits need no note.
        #expect(try survivors(noted.replacing(shell, with: shell + "db.items.find()\nwait(\"1m\")\n")) == [])
    }

    @Test("A command that only a later step needs is not reported as unnecessary")
    func missedLater() throws {
        var options = LabTest.Options()
        options.step = 1
        options.mutants = true
        let text = SampleLab.everyBlock.replacing(
            "db.items.insertOne({ _id: 2, size: \"${size}\" })",
            with: "db.items.insertOne({ _id: 2, size: \"${size}\" })\ndb.later.insertOne({ _id: {{1 | an id}} })")
        let needed = text.replacing(
            "db.items.insertOne({ _id: 3 })\n```", with: "db.later.findOne()._id\ndb.items.insertOne({ _id: 3 })\n```")
        #expect(try report(text, options).failures.map(\.subject) == ["db.later.insertOne({ _id: 1 })"])
        #expect(try report(needed, options).failures == [])
    }
}

@Suite("The lab test finds steps that give away their solution")
struct TeachingTests {
    private func report(_ text: String) throws -> LabReport {
        var options = LabTest.Options()
        options.keepsGoing = true
        options.isStrict = true
        return LabTest(LabEdition(lab: try SampleLab.parsed(text), enhancements: []), options: options).run()
    }

    private static let step = """
        ## Step NAME

        ```step
        minutes: 5
        points: 1
        ```

        ```shell
        db.NAME.insertOne({ _id: 1 })
        ```

        ```check points=1 "Inserted"
        db.NAME.countDocuments() == 1   // There is no document.
        ```

        """

    @Test("Only one step may be solvable by running the shown lines")
    func shownCommandsOnly() throws {
        let first = SampleLab.headWithVariables + Self.step.replacing("NAME", with: "a")
        let second = first + Self.step.replacing("NAME", with: "b")
        #expect(try report(first).failures == [])
        #expect(try report(second).failures.map(\.kind) == [.shownCommandsOnly])
        #expect(try report(second).failures.map(\.stepNumber) == [2])
    }

    @Test("A second guided step fails although it has a prediction")
    func skippedPredictions() throws {
        let predicted = Self.step + "\n```quiz points=0\nask: How many?\npredict: true\nanswer: 1\n```\n\n"
        let first = SampleLab.headWithVariables + predicted.replacing("NAME", with: "a")
        func failed(_ text: String) throws -> [Int?] {
            try report(text).results.filter { $0.kind == .shownCommandsOnly && !$0.passed }.map(\.stepNumber)
        }
        #expect(try failed(first) == [])
        #expect(try failed(first + predicted.replacing("NAME", with: "b")) == [2])
        #expect(try failed(first + Self.step.replacing("NAME", with: "b")) == [2])
    }
}
