import LabFormat
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("A lab about a replica set")
struct ReplicaSetLabTests {
    private static let change = "cfg = rs.conf()\ncfg.members[1].priority = 2\nrs.reconfig(cfg)"
    private static let secondChange = "cfg.members[2].priority = 0\nrs.reconfig(cfg)"

    private static func text(
        first: String = change + "\nwait('1m')", second: String = "cfg = rs.conf()\n" + secondChange
    )
        -> String
    {
        """
        ---
        title: Priorities
        modes: [lab]
        sandbox: { shards: 1, replicas: 3 }
        shell: shard-01/admin
        ---
        ## Prefer one
        ```check "It is the primary"
        rs.status().members[1].stateStr == "PRIMARY"   // Another member is the primary.
        ```
        ```shell solution
        \(first)
        ```
        ## Exclude one
        ```check "It cannot be elected"
        rs.conf().members[2].priority == 0   // It has a priority.
        ```
        ```shell solution
        \(second)
        ```
        """
    }

    private func findings(in text: String) throws -> [String] {
        var options = LabTest.Options()
        options.mutants = true
        options.isStrict = true
        let report = try LabTest(LabEdition(lab: Sample.lab(text), enhancements: []), options: options).run()
        return report.results.compactMap { $0.failure ?? $0.warning }
    }

    @Test("The shell begins on the primary, and a check that only needs time offers a wait", arguments: [1, 2])
    func waiting(member: Int) throws {
        var session = try Session(
            Sample.lab(Self.text()), identity: SessionIdentity(lab: "sample/sample", learner: "ann"), mode: .lab)
        session.type(.command(Self.change.replacing("[1]", with: "[\(member)]")))
        let remedies = session.handle(.check).verdicts.flatMap(\.reasons).compactMap(\.remedy)
        #expect(remedies == (member == 1 ? [.wait] : []))
        #expect(!session.hasPassed(step: 1))
        session.type(.command(Session.waitCommand), .check)
        #expect(session.hasPassed(step: 1) == (member == 1))
    }

    @Test("A strict test accepts a repeated assignment, and needs no written wrong answer")
    func strict() throws {
        #expect(try findings(in: Self.text()) == [])
    }

    @Test(
        "The test names a missing wait, and a variable of an earlier solution",
        arguments: [
            (text(first: change), "end the solution with `wait(\"1m\")`"),
            (text(second: "cfg.version += 1\n" + secondChange), "uses `cfg` from an earlier solution"),
        ])
    func faults(text: String, words: String) throws {
        let found = try findings(in: text)
        #expect(found.contains { $0.contains(words) }, "\(found)")
    }
}
