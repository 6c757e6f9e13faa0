import LabFormat
import LabSandbox
import PlatformCore
import Signatures
import TestSupport
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("The review of a passed step")
struct RiskReviewTests {
    private static let weaken: Input = .command(SampleLab.weakDefault)
    private static let accepts: String = "accepts: { weak-write-concern: The items can be loaded again. }"
    private static let overload: String = """
        traffic.service("web", { servers: 2, workers: 1, time: "100ms" })
        traffic.start("visitors", { to: "web", rate: 18 })
        wait("30s")
        """

    private func session(_ text: String = SampleLab.inserts()) throws -> Session {
        try Session(Sample.lab(text), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
    }

    /// A step passes despite harm only in a legacy edition, and its review then lists that harm.
    private func harmfulSession(_ text: String = SampleLab.inserts()) throws -> Session {
        try Session(
            Sample.lab(text, origin: .before14), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
    }

    private func review(of session: inout Session, after inputs: Input...) throws -> [String] {
        _ = session.type(inputs + [.command("db.items.insertOne({})"), .check])
        return try #require(session.debrief(ofStep: session.stepNumber, allowsSolutions: false)).review.map(\.id)
    }

    @Test func listsARiskInTheStepThatBroughtItIn() throws {
        var session = try session()
        #expect(try review(of: &session, after: Self.weaken) == ["weak-write-concern"])
        #expect(try review(of: &session, after: .next) == [])
        #expect(session.points == session.plan.points)
    }

    /// Without its two secondaries, the primary steps down only during the wait.
    @Test(arguments: [
        ("", ["kill('b'); kill('c')"], false), ("kill('b'); kill('c')", ["db.log.createIndex({ a: 1 })"], false),
        ("", ["faults.kill('shard-01-b', '90s'); faults.kill('shard-01-c', '90s')"], true),
        (
            "const note = () => db.notes.insertOne({})",
            ["note(); faults.kill('shard-01-b', '90s'); faults.kill('shard-01-c', '90s')"], true
        ),
        ("kill('b')", ["faults.kill('shard-01-c', '90s')"], true),
        (
            "",
            [
                "kill('a'); kill('b')", "wait('2m')",
                "'abc'.split('').forEach(x => faults.kill('shard-01-' + x, '90s'))",
            ], true
        ),
    ])
    func listsOnlyTheOutagesThatTheLearnerCaused(setup: String, commands: [String], isListed: Bool) throws {
        let blocks = """
            ```shell setup
            sh.enableSharding("test", "shard-01")
            load.start({ namespace: "test.log", batch: 10, thinkTime: "5s" })
            wait("10s")
            ```

            ```shell given
            const kill = letter => faults.kill("shard-01-" + letter, "90s")
            \(setup)
            ```
            """
        var session = try harmfulSession(SampleLab.inserts(blocks: blocks))
        _ = session.type(commands.map { Input.command($0) })
        #expect(try review(of: &session, after: .command("wait('2m')")).contains("outage") == isListed)
        #expect(session.state.sandbox.riskCauses.risks.contains { $0.kind == .outage })
    }

    @Test func forgetsWhatWasUndone() throws {
        var session = try session()
        _ = try review(of: &session, after: Self.weaken)
        var restarted = session
        for input in [Input.restart, .next] {
            restarted.type(input)
            #expect(restarted.debrief(ofStep: 1, allowsSolutions: false)?.review == [])
        }
        #expect(try review(of: &session, after: .undo(2)) == [])
    }

    @Test(arguments: ["shell setup", "shell"])
    func leavesOutWhatTheLabDid(_ block: String) throws {
        var session = try session(SampleLab.inserts(blocks: "```\(block)\n\(SampleLab.weakDefault)\n```"))
        #expect(try review(of: &session, after: Self.weaken) == [])
    }

    @Test(arguments: [true, false])
    func aLateRiskBelongsToItsCause(_ learnerChoosesKey: Bool) throws {
        let shard = "sh.shardCollection('test.people', { name: 1 })"
        let insert = "db.getSiblingDB('test').people.insertOne({})"
        var session = try harmfulSession(
            SampleLab.inserts(blocks: "```shell\n\(learnerChoosesKey ? insert : shard)\n```"))
        let ids = try review(of: &session, after: .command(shard), .command(insert))
        #expect(ids == (learnerChoosesKey ? ["empty-key-field"] : []))
    }

    @Test func mentionsTheLabsOverloadOnlyOnceAChangeWasMeasured() throws {
        var session = try session(SampleLab.inserts(blocks: "```shell setup\n\(Self.overload)\n```"))
        _ = session.type(.command("traffic.services(); wait('30s')"))
        #expect(session.risksOfStep == [])
        #expect(try review(of: &session) == [])
        _ = session.type(.command("wait('20s')"))
        #expect(session.risksOfStep.map(\.id) == ["no-headroom"])
        _ = session.type(.command("db.notes.insertOne({})"))
        #expect(session.risksOfStep.map(\.id) == ["no-headroom"])
        _ = session.type(.command("traffic.rate('visitors', 1)"))
        #expect(session.risksOfStep == [])
    }

    @Test(arguments: [(2, false), (5, false), (6, true)])
    func blamesInheritedRetriesOnlyIfTheyGrow(_ attempts: Int, _ isListed: Bool) throws {
        let setup = """
            for (const name of ["shop", "stock"]) traffic.service(name, { workers: 50, time: "1ms" })
            traffic.call("shop/stock", { retries: { attempts: 5 } })
            traffic.start("visitors", { to: "shop", rate: 1, retries: { attempts: 10 } })
            """
        var session = try session(SampleLab.inserts().replacing("difficulty: beginner", with: "scenario: open"))
        #expect(try review(of: &session, after: .command(setup)) == ["retry-amplification"])
        let change = "traffic.configure('shop/stock', { retries: { attempts: \(attempts) } })"
        #expect(try review(of: &session, after: .next, .command(change)) == (isListed ? ["retry-amplification"] : []))
    }

    @Test func listsTheThreeWorstKinds() throws {
        let others = """
            traffic.balancer("lb", { to: "web", check: { timeout: "10ms" } })
            traffic.start("robots", { to: "web", rate: 1, retries: { attempts: 10 } })
            for (const name of ["a", "b"]) { sh.shardCollection(`${db.getName()}.${name}`, { x: 1 }); db[name].insertOne({}) }
            """
        var session = try harmfulSession()
        let ids = try review(of: &session, after: .command(Self.overload), .command(others), Self.weaken)
        #expect(ids == ["weak-write-concern", "empty-key-field", "retry-amplification"])
    }

    @Test(arguments: [true, false])
    func aReplayReviewsUnlessItOnlyVerifies(_ explains: Bool) throws {
        var session = try session()
        _ = try review(of: &session, after: Self.weaken)
        let accepting = try Sample.lab(SampleLab.inserts(keys: Self.accepts))
        #expect(LabDigest.logic(accepting) == session.journal.header.logic)
        let replayed = try Replay.session(
            accepting, header: session.journal.header, lines: Array(session.journal.lines), explains: explains)
        let reasons = replayed.debrief(ofStep: 1, allowsSolutions: true)?.review.map(\.accepted)
        #expect(reasons == (explains ? ["The items can be loaded again."] : []))
    }

    @Test func isWithheldInALabWithCasesEvenWithoutAnExplanation() throws {
        var session = try session(SampleLab.outage().replacing("```passed", with: "```hint"))
        _ = session.type(.giveUp, .next, Self.weaken, .command("db.faults.deleteMany({})"), .check)
        #expect(session.debrief(ofStep: 2, allowsSolutions: false)?.review.count == 0)
        #expect(session.debrief(ofStep: 2, allowsSolutions: true)?.review.count == 1)
    }

    @Test(arguments: [true, false])
    func theLabTestWarnsOfARiskThatIsNotAccepted(_ isAccepted: Bool) throws {
        let lab = try Sample.lab(
            SampleLab.inserts(keys: isAccepted ? Self.accepts : "", solution: SampleLab.weakDefault))
        let report = LabTest(LabEdition(lab: lab, enhancements: []), options: LabTest.Options()).run()
        #expect(report.passed)
        let warned = Set(report.results.filter { $0.warning != nil }.map(\.subject))
        #expect(warned == (isAccepted ? [] : ["weak-write-concern of default"]))
    }
}
