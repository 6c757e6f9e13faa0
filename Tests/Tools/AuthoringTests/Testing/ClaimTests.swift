import LabFormat
import TestSupport
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("Claims, and what a lab's test says about checks")
struct ClaimTests {
    private static let claim = """
        ```claim "An insert adds ${size} item"
        const sizeAfter = change => fork(() => { change(); return db.items.countDocuments() })
        const grown = sizeAfter(() => db.items.insertOne({}))
        void db.items.drop()
        grown == 1 + ${size}
        ```
        """

    private static let text = """
        ---
        title: Shop
        difficulty: beginner
        minutes: 5
        modes: [lab, challenge]
        sandbox: { shards: 1, replicas: 1 }
        documents: open
        variables:
          size: { pick: ["1"] }
        ---

        ## Fill

        ```step
        minutes: 5
        ```

        ```shell setup
        db.items.insertOne({ _id: 1 })
        ```

        ```check points=1 "Two items"
        const ids = db.items.distinct("_id")
        const count = ids.length
        count == 2
          //> if (count < 2) Add one.
        ```

        ```shell solution
        db.items.insertOne({ _id: 2 })
        ```

        ```shell wrong "none" fails="Two items"
        db.items.drop()
        ```

        \(claim)

        """

    private func report(_ text: String, isStrict: Bool = false) throws -> LabReport {
        var options = LabTest.Options()
        options.mutants = isStrict
        options.isStrict = isStrict
        return LabTest(LabEdition(lab: try SampleLab.parsed(text), enhancements: []), options: options).run()
    }

    @Test func aClaimRunsOnceOnACopyOfTheStart() throws {
        let report = try report(Self.text, isStrict: true)
        #expect(report.failures == [])
        #expect(report.results.filter { $0.kind == .claim }.map(\.subject) == ["An insert adds 1 item"])
    }

    @Test func aFalseClaimFailsWithItsLineAndValues() throws {
        let failures = try report(Self.text.replacing("== 1 +", with: "== 2 +")).failures
        #expect(failures.map(\.line) == [41])
        #expect(failures.first?.failure == "The claim is false (grown == 2 + 1: left 2, right 3; constants: grown = 2)")
    }

    @Test func aClaimIsNotPartOfAnAttempt() throws {
        let sessions = try [Self.text, Self.text.replacing(Self.claim, with: "")].map {
            try Session(SampleLab.parsed($0), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
        }
        #expect(sessions[0].journal.header == sessions[1].journal.header)
        #expect(sessions[0].plan.lab.steps[0].nodes == sessions[1].plan.lab.steps[0].nodes)
        #expect(sessions[0].step.code == sessions[1].step.code)
    }

    @Test func aFailingCheckShowsItsAssertionAndAllConstants() throws {
        let failures = try report(Self.text.replacing("count == 2", with: "count == 3")).failures
        #expect(failures.first?.line == 25)
        #expect(
            failures.first?.failure
                == #"These tasks fail: "Two items" (count == 3: left 2, right 3; constants: ids = [ 1, 2 ], count = 2)"#
        )
    }

    @Test func aConditionThatThrowsIsAWarning() throws {
        let report = try report(Self.text.replacing("count < 2", with: "ids[5].size"))
        let warned = report.results.filter { $0.warning?.hasPrefix("The advice on line 26 is skipped") == true }
        #expect(report.passed)
        #expect(Set(warned.map(\.kind)) == [.untouched, .wrong])
    }
}
