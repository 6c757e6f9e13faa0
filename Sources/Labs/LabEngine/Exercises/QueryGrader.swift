import BSON
import LabFormat
package import LabSandbox
package import LabShell
import Signatures
package import SimKernel

/// Runs the code of an exercise, each time on a new copy of one state, and compares it with the first answer.
package struct QueryGrader: Sendable {
    package private(set) var exercise: ExercisePlan
    package private(set) var state: SessionState
    package private(set) var expected: QueryRun
    /// Whether the change to the data is compared.
    package private(set) var writes: Bool = false
    /// False if the answer ends with the acknowledgement of a write, or has no last value.
    package private(set) var comparesValue: Bool = true
    package private(set) var options: ComparisonOptions

    init(_ exercise: ExercisePlan, of lab: Lab, on state: SessionState) {
        let block = exercise.block
        self.exercise = exercise
        self.state = state
        options = ComparisonOptions(
            order: block.sortedFields, unordered: block.unordered, ignored: block.ignored, renamable: block.renamable)
        var sandbox = state.sandbox
        expected = QueryRun(
            result: state.authorsShell(for: exercise).query(exercise.answer, on: &sandbox, budget: block.budget))
        if lab.legacy.hasSafeGrading, block.mayImplyOrder {
            options.order = expected.sortKeys.filter { expected.hasField($0) && !block.ignored.contains($0) }
        }
        guard let trace = expected.result.trace, trace.mayHaveWritten else { return }
        let endsWithRead = trace.finalWrite == nil && expected.value != nil
        if endsWithRead, !lab.legacy.gradesAllWrites, !block.keepsChange { return }
        var writing = self
        writing.writes = true
        writing.comparesValue = false
        writing.state.sandbox.startNewSecond()
        writing.runAnswer()
        writing.comparesValue = writing.expected.returnsData
        if writing.expected.change?.edits.isEmpty == false { self = writing }
    }

    package func run(_ code: String, isAuthors: Bool = false, rewrite: QueryTrace.Rewrite? = nil) -> QueryRun {
        var sandbox = state.sandbox
        return run(code, on: &sandbox, isAuthors: isAuthors, rewrite: rewrite)
    }

    /// - Parameter sandbox: A copy of the state's sandbox.
    func run(_ code: String, on sandbox: inout Sandbox, isAuthors: Bool = false, rewrite: QueryTrace.Rewrite? = nil)
        -> QueryRun
    {
        let shell = isAuthors ? state.authorsShell(for: exercise) : state.shell
        var result = shell.query(
            code, on: &sandbox, needsValue: comparesValue, rewrite: rewrite, budget: exercise.block.budget)
        guard writes, result.error == nil else { return QueryRun(result: result) }
        // The shards may apply a commit after its reply.
        if result.trace?.hasTransaction == true { try? sandbox.wait(.milliseconds(100)) }
        result.value = result.value.map(GeneratedValues(from: state.sandbox, to: sandbox).masked)
        return QueryRun(result: result, change: DataChange(from: state.sandbox, to: sandbox))
    }

    /// Nil if the last value does not count.
    func compareValue(of run: QueryRun) -> ResultComparison? {
        guard comparesValue, let value = run.value, let answer = expectedValue(closestTo: value) else { return nil }
        return ResultComparison(value, expected: answer, options: options)
    }

    /// With `anyrows`, as many rows as the answer returns, among those that it would return without its limit.
    private func expectedValue(closestTo value: BSONValue?) -> BSONValue? {
        guard exercise.block.acceptsAnyRows, let value, let count = expected.value?.rows.count,
            let command = expected.commands.last
        else { return expected.value }
        let stages = command["pipeline"]?.array?.filter { $0.document?["$limit"] == nil }
        let unlimited = command.setting("limit", nil).setting("singleBatch", nil)
        let rows = state.rows(of: unlimited.setting("pipeline", stages.map(BSONValue.array)))
        let marked = zip(rows, ResultComparison(value, expected: .array(rows), options: options).expected.marks)
        let closest = marked.filter { $1 == .same } + marked.filter { $1 != .same }
        return .array(closest.prefix(count).map(\.0))
    }

    /// Nil if either change is too large.
    package func compare(_ change: DataChange?, with answer: DataChange?) -> ChangeComparison? {
        change == nil || answer == nil ? nil : comparison(change, answer)
    }

    /// The tables of one side, without marks.
    func tables(own: DataChange? = nil, expected: DataChange? = nil) -> [ChangeTable] {
        comparison(own, expected).tables
    }

    private func comparison(_ change: DataChange?, _ answer: DataChange?) -> ChangeComparison {
        ChangeComparison(
            actual: change, expected: answer, options: options, indexNames: expected.indexNames,
            database: state.database)
    }

    /// Whether a run has the same outcome as another, by default the answer's. False if either has failed.
    package func matches(_ run: QueryRun, _ other: QueryRun? = nil) -> Bool {
        let value = other == nil ? expectedValue(closestTo: run.value) : other?.value
        let other = other ?? expected
        guard run.error == nil, other.error == nil, let changes = compare(run.change, with: other.change) else {
            return false
        }
        return (!comparesValue || areEqual(run.value, value)) && changes.isEqual
    }

    /// The wrong answer that has the same outcome as a run. If that outcome is right, it exceeds the same limit.
    func wrongAnswer(like run: QueryRun) -> ExercisePlan.Part? {
        let isRight = matches(run)
        return exercise.wrongs.first { wrong in
            let other = self.run(wrong.code, isAuthors: true)
            return matches(run, other) && (!isRight || run.excess?.measure == other.excess?.measure)
        }
    }

    /// False if either has no value.
    func areEqual(_ value: BSONValue?, _ other: BSONValue?) -> Bool {
        guard let value, let other else { return false }
        return ResultComparison.areEqual(value, other, options: options)
    }

    /// The grader for the data after a change. The change runs like a setup, so the learner's shell does not see it.
    package func after(_ change: String) throws(ShellError) -> QueryGrader {
        var changed = state
        changed.checker.runsLabCode = true
        if let error = changed.checkerBox.value.run(change, on: &changed.sandboxBox.value).error { throw error }
        return replacingState(with: changed)
    }

    package func replacingState(with changed: SessionState) -> QueryGrader {
        var grader = self
        grader.state = changed
        if writes { grader.state.sandbox.startNewSecond() }
        grader.runAnswer()
        return grader
    }

    package func delayed(by span: Micros) -> QueryGrader {
        var grader = self
        try? grader.state.sandbox.wait(span)
        grader.runAnswer()
        return grader
    }

    package var withoutData: QueryGrader? { try? after(Self.dropCollections) }

    /// The data for the exercises below one with `keep`.
    package var sandboxAfterAnswer: Sandbox {
        var sandbox = state.sandbox
        _ = state.shell.query(exercise.answer, on: &sandbox, needsValue: false)
        // The answer ran on a copy of the shell, which would repeat its ObjectIds within this second.
        sandbox.startNewSecond()
        return sandbox
    }

    /// Whether code that gives the expected value also gives it without any data, unlike the answer.
    func ignoresData(_ code: String) -> Bool {
        guard comparesValue, let empty = withoutData else { return false }
        return !areEqual(empty.expected.value, expected.value) && areEqual(empty.run(code).value, expected.value)
    }

    /// The graders of the author's variants, without those that fail.
    package var writtenVariants: [QueryGrader] { exercise.variants.compactMap { try? after($0.code) } }

    var noun: String { writes ? "code" : "query" }

    /// The index of the first variant on which the code fails, a sentence about it in Markdown, and its grader.
    func problemOnVariants(_ code: String) -> (variant: Int, problem: String, grader: QueryGrader?)? {
        for (index, variant) in exercise.variants.enumerated() {
            guard let other = try? after(variant.code), other.expected.error == nil else {
                return (index, "The lab cannot test your \(noun) on other data: \(variant.title).", nil)
            }
            if !other.matches(other.run(code)) {
                return (index, "Your \(noun) works on this data, but not \(variant.title).", other)
            }
        }
        return nil
    }

    private mutating func runAnswer() { expected = run(exercise.answer, isAuthors: true) }

    private static let dropCollections: String = """
        for (const x of \(SessionState.collectionsScript)) {
          try { db.getSiblingDB(x.db).getCollection(x.name).drop() } catch (error) {}
        }
        """
}

extension SessionState {
    /// An expression for the collections outside MongoDB's own databases, each as `{ db, name }`.
    package static let collectionsScript: String = """
        db.adminCommand({ listDatabases: 1 }).databases.filter(d => !["admin", "config", "local"].includes(d.name))
        .flatMap(d => db.getSiblingDB(d.name).getCollectionNames().map(name => ({ db: d.name, name })))
        """

    /// All rows of a `find` or an `aggregate`, which runs on a copy.
    func rows(of command: BSONDocument) -> [BSONValue] {
        let size = BSONValue.integer(Shell.maxResultRows)
        let whole =
            command.firstKey == "find"
            ? command.setting("batchSize", size) : command.setting("cursor", ["batchSize": size])
        var copy = sandbox
        return copy.run(whole, database: database).value(at: ["cursor", "firstBatch"])?.array ?? []
    }

    /// In their own shell, a learner could have redefined what an answer uses.
    fileprivate func authorsShell(for exercise: ExercisePlan) -> Shell { exercise.usesLabData ? shell : checker }
}
