import BSON
import LabFormat
import LabSandbox
import LabShell
import SimKernel

/// Runs the queries of an exercise, each on its own copy of one state.
struct QueryGrader: Sendable {
    let exercise: ExercisePlan
    let state: SessionState
    /// The result of the first answer.
    private(set) var expected: ShellResult?

    init(_ exercise: ExercisePlan, on state: SessionState) {
        self.exercise = exercise
        self.state = state
        expected = run(exercise.answer, isAuthors: true)
    }

    func run(_ code: String, isAuthors: Bool = false) -> ShellResult {
        var sandbox = state.sandbox
        // In their own shell, a learner could have redefined what an answer uses.
        return (isAuthors && !exercise.usesLabData ? state.checker : state.shell).query(code, on: &sandbox)
    }

    func compare(_ value: BSONValue, with other: BSONValue) -> ResultComparison {
        ResultComparison(value, expected: other, order: exercise.block.order, unordered: exercise.block.unordered)
    }

    /// False if either has no value.
    func areEqual(_ value: BSONValue?, _ other: BSONValue?) -> Bool {
        guard let value, let other else { return false }
        return value.rows.count == other.rows.count && compare(value, with: other).isEqual
    }

    /// The grader for the data after a change. The change runs like a setup, so the learner's shell does not see it.
    func after(_ change: String) throws(ShellError) -> QueryGrader {
        var changed = state
        changed.checker.runsLabCode = true
        if let error = changed.checkerBox.value.run(change, on: &changed.sandboxBox.value).error { throw error }
        return QueryGrader(exercise, on: changed)
    }

    /// Why code that gives the expected result is still wrong, as Markdown; nil if it is right.
    func problemOnOtherData(_ code: String) -> String? {
        if let empty = try? after(Self.forEachCollection("c.drop()")),
            !areEqual(empty.expected?.value, expected?.value),
            areEqual(empty.run(code).value, expected?.value)
        {
            return "Your code does not read the data. Compute the result with a query."
        }
        for variant in exercise.variants {
            guard let other = try? after(variant.code), let answer = other.expected?.value else {
                return "The lab cannot test your query on other data: \(variant.title)."
            }
            if !areEqual(other.run(code).value, answer) {
                return "Your query works on this data, but not \(variant.title)."
            }
        }
        return nil
    }

    /// Code that runs a statement for each collection `c`, and skips those that refuse it, such as views.
    static func forEachCollection(_ statement: String) -> String {
        """
        for (const x of \(Shortcut.collections)) {
          const c = db.getSiblingDB(x.db).getCollection(x.name)
          try { \(statement) } catch (error) {}
        }
        """
    }
}
