import LabFormat
import TestSupport
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("Testing a lab with cases")
struct CaseProofTests {
    /// One of three lamps is off. Switching on another one is counted as waste.
    private static let lab = """
        ---
        title: Lamps
        documents: open
        minutes: 5
        modes: [lab, challenge]
        sandbox: { shards: 1, replicas: 1 }
        cases:
          - { id: a, title: A, observe: 'db.off.countDocuments({ _id: "a" }) == 1' }
          - { id: b, title: B, observe: 'db.off.countDocuments({ _id: "b" }) == 1' }
          - { id: c, title: C, observe: 'db.off.countDocuments({ _id: "c" }) == 1' }
        ---

        ```shell setup case=a
        const cause = "a"
        ```

        ```shell setup case=b
        const cause = "b"
        ```

        ```shell setup case=c
        const cause = "c"
        ```

        ```shell setup
        db.off.insertOne({ _id: cause })
        ```

        ## Fix

        ```step
        minutes: 5
        ```

        ```quiz points=1
        ask: Which?
        options:
          - { text: A, rightIn: [a], why: It is on. }
          - { text: B or C, rightIn: [b, c], why: They are on. }
        ```

        ```check points=1 "Fixed"
        db.on.countDocuments({ _id: cause }) == 1
        ```

        ```check keep points=1 "No waste"
        db.on.countDocuments() <= 1
        ```

        ```shell solution case=a
        db.on.insertOne({ _id: "a" })
        wait("1s")
        ```

        ```shell solution case=b
        db.on.insertOne({ _id: "b" })
        ```

        ```shell solution case=c
        db.on.insertOne({ _id: "c" })
        ```

        ```shell wrong "two" case=b fails="No waste"
        db.on.insertMany([{ _id: "a" }, { _id: "b" }])
        ```

        """
    private static let fixed = "db.on.countDocuments({ _id: cause }) == 1"
    private static let observation = #"db.off.countDocuments({ _id: "b" }) == 1"#

    private func report(
        _ changes: KeyValuePairs<String, String> = [:], _ configure: (inout LabTest.Options) -> Void = { _ in }
    ) throws -> LabReport {
        var text: String = Self.lab
        for (old, new) in changes {
            try #require(text.contains(old))
            text = text.replacing(old, with: new)
        }
        var options = LabTest.Options()
        configure(&options)
        return LabTest(LabEdition(lab: try SampleLab.parsed(text), enhancements: []), options: options).run()
    }

    private func failures(_ report: LabReport) -> [String] {
        report.failures.map { "\($0.labCase ?? ""): \($0.kind.name) \($0.subject)" }
    }

    @Test("Every case gets its own seeds, and a learner's name reproduces the case")
    func seeds() throws {
        let report = try report { $0.seeds = 2 }
        #expect(failures(report) == [] && report.cases == ["a", "b", "c"])
        let lab = try SampleLab.parsed(Self.lab)
        for kind in [ProofResult.Kind.solution, .observation, .waiting, .otherCase, .allRemedies] {
            let results: [ProofResult] = report.results.filter { $0.kind == kind }
            #expect(Set(results.map(\.learner)).count == 6 && Set(results.map(\.labCase)).count == 3)
        }
        for result in report.results {
            let seed: UInt64 = SessionIdentity(lab: lab.id, learner: result.learner).seed
            #expect(lab.drawnCase(seed: seed)?.id == result.labCase)
        }
        #expect(report.results.filter { $0.kind == .repeats }.map(\.labCase) == ["a", "b"])
    }

    @Test("A case's solution must pass, and one case can be tested alone")
    func solution() throws {
        let broken: KeyValuePairs<String, String> = [#"insertOne({ _id: "c" })"#: "insertOne({})"]
        #expect(try report(broken).failures.map(\.labCase) == ["c"])
        let alone = try report(broken) { $0.caseID = "b" }
        #expect(alone.passed && alone.cases == ["b"] && alone.results.allSatisfy { $0.labCase == "b" })
    }

    @Test("A claim is tested in the cases that it names")
    func claims() throws {
        let report = try report(["```quiz": "```claim case=a case=b \"It is A\"\ncause == 'a'\n```\n\n```quiz"])
        #expect(failures(report) == ["b: claim It is A"])
    }

    @Test("A cause that ends by itself is reported")
    func waiting() throws {
        let heals = #" || cause == "b" && Date.now() - start(() => Date.now()) > 200000"#
        #expect(failures(try report([Self.fixed: Self.fixed + heals])) == [#"b: waiting wait("5m")"#])
    }

    @Test("Another case's solution must not pass, unless it belongs to this case too")
    func otherCase() throws {
        let lenient = Self.fixed + #" || cause == "c" && db.on.countDocuments({ _id: "b" }) == 1"#
        #expect(failures(try report([Self.fixed: lenient])) == ["c: other case b"])
        #expect(failures(try report([Self.fixed: lenient, "solution case=b": "solution case=b case=c"])) == [])
    }

    @Test("All remedies together must lose points, and their waits do not count against them")
    func allRemedies() throws {
        let expected: [String] = ["a", "b", "c"].map { "\($0): all remedies the solutions of all cases" }
        let noFourth: KeyValuePairs<String, String> = [
            "countDocuments() <= 1":
                #"countDocuments({ _id: "d" }) == 0 && Date.now() - start(() => Date.now()) < 9e4"#,
            #"[{ _id: "a" }"#: #"[{ _id: "d" }"#,
            #"wait("1s")"#: #"wait("1m")"#,
            "insertOne({ _id: \"b\" })\n": "insertOne({ _id: \"b\" })\nwait(\"1m\")\n",
        ]
        #expect(failures(try report(noFourth)) == expected)
        let goal = "```goal points=2 \"Few\"\nvalue: db.on.countDocuments()\nbetter: lower\n```\n\n```check keep"
        let withGoal = try report([
            "countDocuments() <= 1": #"countDocuments({ _id: "d" }) == 0"#, #"[{ _id: "a" }"#: #"[{ _id: "d" }"#,
            "```check keep": goal,
        ])
        #expect(failures(withGoal) == [])
    }

    @Test("Remedies that undo each other leave the choice to the learner")
    func remediesOfOneSetting() throws {
        let report = try report(["db.on.insertOne(": "db.on.drop()\ndb.on.insertOne("])
        #expect(failures(report) == [])
        #expect(report.results.count { $0.kind == .allRemedies } == 3)
    }

    @Test(
        "An observation only reads, in the learner's shell, and is true in its own case alone",
        arguments: [
            ("db.off.countDocuments() == 1", ["a", "c"], "It is also true"),
            ("db.off.countDocuments() == 2", ["b"], "It is false in its own case"),
            ("db.off.countDocuments()", ["a", "b", "c"], "not true or false"),
            (#"cause == "b""#, ["a", "b", "c"], "It fails in the learner's shell"),
            (#"db.off.deleteOne({ _id: "b" }).deletedCount == 1"#, ["a", "b", "c"], "It writes or waits"),
        ])
    func observations(expression: String, cases: [String], message: String) throws {
        let report = try report([Self.observation: expression])
        #expect(failures(report) == cases.map { "\($0): observation b" })
        #expect(report.failures.allSatisfy { $0.failure?.contains(message) == true && $0.line == 9 })
    }

    @Test("A shared assertion needs to matter in only one case, but a case's own command must matter there")
    func mutants() throws {
        let shared: KeyValuePairs<String, String> = [
            "db.on.countDocuments() <= 1": "db.on.countDocuments() <= 1\ndb.off.countDocuments() == 1",
            "```shell wrong":
                "```shell wrong \"off\" case=c fails=\"Fixed\" fails=\"No waste\"\ndb.off.drop()\n```\n\n```shell wrong",
        ]
        #expect(failures(try report(shared) { $0.mutants = true }) == [])
        let needless = try report([#"wait("1s")"#: #"db.log.insertOne({})"#]) { $0.mutants = true }
        #expect(failures(needless) == ["a: mutant db.log.insertOne({})"])
    }

    @Test("A mode with a step of its own is tested in every case")
    func modes() throws {
        func cases(_ report: LabReport) -> Set<String?> {
            Set(report.results.filter { $0.mode == "challenge" }.map(\.labCase))
        }
        #expect(cases(try report()) == ["a"])
        let extra = "## Read\n\n```step\nminutes: 1\npoints: 0\nmodes: [challenge]\n```\n\n## Fix"
        #expect(cases(try report(["## Fix": extra])) == ["a", "b", "c"])
    }
}
