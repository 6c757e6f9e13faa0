import LabFormat
import TestSupport
import Testing

@testable import Authoring
@testable import LabEngine

/// A lab of one step, for the strict test.
private struct OneStep {
    var isFixed: Bool = false
    var keys: String = ""
    var setup: String = #"traffic.service("web", { workers: 2, time: "100ms", queue: 5000, startup: "1s" })"#
    var blocks: String

    var text: String {
        """
        ---
        title: A Sample
        difficulty: beginner
        minutes: 5
        modes: [lab]
        sandbox: { shards: 1 }
        documents: open
        \(isFixed ? "" : "scenario: open")
        ---

        An introduction.

        ```shell setup
        \(setup)
        ```

        ## The step

        ```step
        minutes: 5
        points: 1
        \(keys)
        ```

        \(blocks)

        """
    }

    func findings(_ kind: ProofResult.Kind, seeds: Int = 1) throws -> [ProofResult] {
        var options = LabTest.Options()
        (options.isStrict, options.seeds) = (true, seeds)
        let lab: Lab = try SampleLab.parsed(text)
        let results: [ProofResult] = LabTest(LabEdition(lab: lab, enhancements: []), options: options).run().results
        #expect(results.filter { $0.kind == .solution }.map(\.passed) == Array(repeating: true, count: seeds))
        return results.filter { $0.kind == kind && ($0.failure ?? $0.warning) != nil }
    }

    var checkLine: Int? {
        text.split(separator: "\n", omittingEmptySubsequences: false).firstIndex { $0.hasPrefix("```check") }
            .map { $0 + 1 }
    }
}

@Suite("The strict test finds shortcuts")
struct ShortcutTests {
    private static let overload = OneStep(
        setup: """
            traffic.service("web", { workers: 2, time: "100ms", queue: 5000, startup: "1s" })
            traffic.balancer("lb", { to: "web" })
            traffic.start("visits", { to: "lb", rate: 25, timeout: "1s" })
            wait("30s")
            """,
        blocks: """
            ```shell solution
            traffic.scale("web", 4)
            wait("1m")
            ```

            ```check "Answered"
            traffic.success("visits", { last: "10s" }) >= 0.99   // Requests fail.
            ```
            """)

    private static func inbox(note: String = "", solution: String) -> OneStep {
        OneStep(
            isFixed: true, setup: "db.inbox.insertOne({ done: false })",
            blocks: """
                ```shell solution
                \(solution)
                ```

                ```check "Handled"
                \(note)
                db.inbox.countDocuments({ done: false }) == 0   // A message is waiting.
                ```
                """)
    }

    private static let handling: String = "db.inbox.updateMany({}, { $set: { done: true } })"

    @Test("With an open scenario they are warnings, at the check, that name the key")
    func warnings() throws {
        let found: [ProofResult] = try Self.overload.findings(.shortcut)
        #expect(
            found.map(\.subject) == [
                "lowering the request rate", "making the servers faster", "sending requests to a new, fast service",
            ])
        #expect(found.allSatisfy { $0.passed && $0.line == Self.overload.checkLine })
        #expect(
            found.first?.warning == """
                The check "Answered" earns points after `traffic.rate("visits", 1)`, `wait("1m")`. \
                Remove `scenario: open` from the front matter, so that changing the problem earns nothing.
                """)
    }

    @Test(
        "With a fixed one, only what the step neither fixes nor allows remains, as a failure",
        arguments: ["", "allow: [traffic.rate]", "fixed: [traffic.configure.timeout]", "allow: [traffic.configure]"])
    func fixedScenario(keys: String) throws {
        var lab: OneStep = Self.overload
        (lab.isFixed, lab.keys) = (true, keys)
        let found: [ProofResult] = try lab.findings(.shortcut)
        #expect(found.map(\.subject) == (keys.contains("configure") ? [] : ["removing the clients' timeouts"]))
        #expect(found.allSatisfy { $0.failure?.contains("add `fixed: [traffic.configure.timeout]`") == true })
    }

    @Test("Deleting the data is one, unless a solution does it or the check has a note")
    func data() throws {
        let found: [ProofResult] = try Self.inbox(solution: Self.handling).findings(.shortcut)
        #expect(found.map(\.subject) == ["deleting all documents", "dropping all collections"])
        #expect(found.allSatisfy { !$0.passed })
        let used: [ProofResult] = try Self.inbox(solution: "db.inbox.deleteMany({})").findings(.shortcut)
        #expect(used.map(\.subject) == ["dropping all collections"])
        #expect(try Self.inbox(note: "// shortcut ok: spam", solution: Self.handling).findings(.shortcut) == [])
    }

    @Test func manySimilarCommandsAreAbridged() throws {
        var lab: OneStep = Self.inbox(solution: Self.handling)
        lab.setup += #"; ["a", "b", "c", "d"].forEach(name => db.getCollection(name).insertOne({}))"#
        let failure: String? = try lab.findings(.shortcut).last?.failure
        #expect(failure?.contains(#"getCollection("b").drop()`, 3 more like these. Remove `documents"#) == true)
    }

    @Test("Points that the shown commands earn anyway do not count")
    func shownCommands() throws {
        let lab = OneStep(
            setup: "db.inbox.insertOne({})",
            blocks: """
                ```shell
                traffic.service("web", { time: "100ms" })
                ```

                ```check "Created"
                traffic.services().length == 1   // There is no service.
                ```
                """)
        #expect(try lab.findings(.shortcut) == [])
    }

    @Test("One that only applies after a shown command is found, for every seed")
    func afterShownCommand() throws {
        let lab = OneStep(
            blocks: """
                ```shell
                traffic.start("visits", { to: "web", rate: 25, timeout: "1s" })
                ```

                ```shell solution
                traffic.start("visits", { to: "web", rate: 25, timeout: "1s" })
                traffic.scale("web", 4)
                wait("1m")
                ```

                ```check "Answered"
                traffic.success("visits", { last: "10s" }) >= 0.99   // Requests fail.
                ```
                """)
        let found: [ProofResult] = try lab.findings(.shortcut, seeds: 2).filter { $0.subject.contains("rate") }
        #expect(found.map(\.learner) == ["learner-1", "learner-2"])
        #expect(found.first?.warning?.contains(#"after `:1`, `traffic.rate("visits", 1)`"#) == true)
    }
}

@Suite("The strict test finds controls that timing or noise decides")
struct ControlSampleTests {
    /// The slider `rate` goes from 1 to 9, and a try sends requests for a minute.
    private static func lab(passingIf assertion: String, note: String = "") -> OneStep {
        let run: String = #"traffic.start("visits", { to: "web", rate: RATE, arrivals: "even" }); wait("1m")"#
        return OneStep(
            isFixed: true,
            blocks: """
                ```controls
                settings:
                  - { name: rate, label: Rate, slider: { min: 1, max: 9 }, solution: 4 }
                run: |
                  \(run.replacing("RATE", with: "${rate}"))
                ```

                ```shell solution
                \(run.replacing("RATE", with: "4"))
                ```

                ```check "Right"
                \(note)
                const visits = traffic.clients()[0]
                \(assertion)   // Try another rate.
                ```
                """)
    }

    private static let gap: String = "[3, 4, 6].includes(visits?.rate)"
    private static let flip: String = "visits?.answered > 200 && visits.rate < 8"

    @Test func oneRangePasses() throws {
        #expect(try Self.lab(passingIf: "[3, 4, 5].includes(visits?.rate)").findings(.controls) == [])
    }

    @Test func aValueFailsBetweenTwoThatPass() throws {
        let lab: OneStep = Self.lab(passingIf: Self.gap)
        let found: [ProofResult] = try lab.findings(.controls)
        #expect(found.map(\.subject) == [":try rate=5"] && found.first?.line == lab.checkLine)
        #expect(found.first?.failure?.contains("fails with rate at 5, although 4 and 6 pass.") == true)
    }

    @Test func aLongerRunChangesTheVerdict() throws {
        let found: [ProofResult] = try Self.lab(passingIf: Self.flip).findings(.controls)
        #expect(found.map { $0.failure?.contains("fails after this try, but passes after a further") } == [true])
    }

    @Test(arguments: [gap, flip]) func aNoteOrAnOpenScenarioDoesNotFail(assertion: String) throws {
        #expect(try Self.lab(passingIf: assertion, note: "// controls ok: intended").findings(.controls) == [])
        var open: OneStep = Self.lab(passingIf: assertion)
        open.isFixed = false
        #expect(try open.findings(.controls).map(\.passed) == [true])
    }
}
