import LabFormat
import Testing

/// Lint reports assertions that no learner can make false, and accepts all others.
struct AssertionLintTests {
    private static func lint(_ assertions: String) -> [String] {
        let text = """
            ---
            title: x
            difficulty: beginner
            minutes: 1
            modes: [lab]
            sandbox: { shards: 2 }
            variables:
              size: { pick: [small, large] }
              count: { int: [0, 3] }
            ---

            ## A ${size} ${count}

            ```step
            minutes: 1
            ```

            ```shell
            load.start({})
            ```

            ```check points=2 "It runs"
            \(assertions)
            ```

            """
        return Linter(vocabulary: .stub).lab(bytes: Array(text.utf8), path: "lab.md")
            .map { "\($0.line - 22):\($0.column): \($0.message)" }
    }

    private static let assignment = "This is an assignment, not an assertion."
    private static let condition = "This condition is an assignment."
    private static let constant = "This is always true."
    private static let object = "This is true even when nothing is found."

    @Test(arguments: [
        ("const d = db.t.findOne()\nd != null\nd.n = 6", "3:1: \(assignment)"),
        ("load.failed += 1", "1:1: \(assignment)"),
        ("(load.failed = 0)", "1:1: \(assignment)"),
        ("true", "1:1: \(constant)"), ("1", "1:1: \(constant)"), ("\"It runs\"", "1:1: \(constant)"),
        ("({ a: 1 })", "1:1: \(constant)"), ("[]", "1:1: \(constant)"),
        ("() => load.running", "1:1: \(constant)"), ("!false", "1:1: \(constant)"),
        ("load.failed == 0 || true", "1:1: \(constant)"), ("load.failed == 0 || 1", "1:1: \(constant)"),
        ("load.failed == load.failed", "1:1: \(constant)"), ("1 == 1", "1:1: \(constant)"),
        ("typeof load.failed", "1:1: \(constant)"),
        ("db.t.find({ n: 6 })", "1:1: \(object)"), ("db.t", "1:1: \(object)"),
        ("cluster.shards().filter(s => s.chunks > 0)", "1:1: \(object)"),
        ("(load.failed = 0) || load.running", "1:1: \(condition)"),
        ("cluster.shards().every(s => s.chunks = 2)", "1:29: \(condition)"),
        (
            "const all = cluster.shards().filter(s => { if (s.chunks = 2) return true })\nall.length == 2",
            "1:48: \(condition)"
        ),
    ])
    func reportsAssertionsThatCannotFail(_ assertions: String, _ message: String) {
        #expect(Self.lint(assertions) == [message])
    }

    @Test(arguments: [
        "load.running", "!load.running", "load.failed", "cluster.shards().length", "db.t.findOne()",
        "\"${size}\" == \"small\" || load.running", "${count} || load.running", "load.failed ?? true",
        "const seen = {}\ncluster.shards().every(s => !seen[s.id] && (seen[s.id] = true))",
        "load.running ? load.failed == 0 : true", "[1, 2].includes(load.failed)",
    ])
    func acceptsAssertionsThatCanFail(_ assertions: String) {
        #expect(Self.lint(assertions) == [])
    }
}
