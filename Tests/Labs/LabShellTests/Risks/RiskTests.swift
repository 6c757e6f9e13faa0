import LabSandbox
import LabShell
import Signatures
import Testing

@Suite("risks()")
struct RiskTests {
    private static let ids: String = "risks().map(risk => risk.id).join()"

    private func output(of source: String, on bench: inout Bench) throws -> String {
        let result = bench.shell.run(source, on: &bench.sandbox)
        try #require(result.error?.text == nil)
        return result.outputs.last?.text ?? ""
    }

    private func bench(_ configuration: SandboxConfiguration = SandboxConfiguration(), after source: String) throws
        -> Bench
    {
        var bench = Bench()
        bench.sandbox = Sandbox(configuration, seed: 7)
        _ = try output(of: source, on: &bench)
        return bench
    }

    @Test func everyRiskHasAnExperiment() {
        #expect(Set(RiskExperiment.all.map(\.kind)) == Set(RiskKind.allCases))
    }

    @Test("A risk holds where it does harm, and not for a near miss", arguments: RiskExperiment.all)
    func experiment(_ experiment: RiskExperiment) throws {
        var reckless = try bench(experiment.sandbox, after: experiment.setup)
        var careful = reckless
        _ = try output(of: experiment.reckless, on: &reckless)
        _ = try output(of: experiment.nearMiss, on: &careful)
        let state = reckless.sandbox.stateHash()
        let ofKind = "filter(r => r.id == '\(experiment.kind.rawValue)')"
        let finding = reckless.run("risks().\(ofKind).map(r => `${r.subject}: ${r.message}`)[0]")
        #expect(finding.hasPrefix(experiment.finding))
        #expect(reckless.sandbox.stateHash() == state)
        #expect(careful.run("risks().\(ofKind).length") == "0")

        let harm = try #require(Double(try output(of: experiment.harm, on: &reckless)))
        let control = try #require(Double(try output(of: experiment.harm, on: &careful)))
        #expect(harm > 1.5 * control)
    }

    @Test(arguments: [
        ("retry(10, 1)", true), ("retry(1, 12, { mode: 'async' })", false), ("retry(3, 4)", true),
        ("retry(3, 4, { breaker: true })", false),
        ("retry(3, 4, { optional: true })", false), ("retry(3, 4); traffic.stop('visitors')", false),
        ("retry(3, 4, { retries: { attempts: 4, budget: 0.1 } })", false), ("retry(10, 4, { breaker: true })", true),
    ])
    func retriesMultiplyUnlessSomethingLimitsThem(_ source: String, _ holds: Bool) throws {
        var bench = try bench(after: RiskExperiment.shop + source)
        #expect(bench.run(Self.ids) == (holds ? "retry-amplification" : ""))
    }

    @Test(arguments: [(0, 3, true), (1, 3, true), (2, 3, false), (0, 1, true), (1, 1, false)])
    func aLoadsWriteConcernCountsWhileItRuns(_ w: Int, _ replicas: Int, _ holds: Bool) throws {
        var bench = try bench(
            SandboxConfiguration(replicas: replicas),
            after: "load.start({ namespace: 'test.events', batch: 10, writeConcern: { w: \(w) } })")
        #expect(bench.run(Self.ids) == (holds ? "weak-write-concern" : ""))
        _ = bench.run("load.stop()")
        #expect(bench.run(Self.ids) == "")
    }

    @Test(arguments: [("growing", "rising-key"), ("uniform", "")])
    func aLoadsKeyRisesOnlyIfItGrows(_ distribution: String, _ ids: String) throws {
        var bench = try bench(
            after: """
                sh.shardCollection("test.events", { key: 1 })
                load.start({ namespace: "test.events", batch: 10000, keys: { distribution: "\(distribution)", high: 1e9 } })
                wait("5s")
                """)
        #expect(bench.run("risks().map(risk => risk.id).join()") == ids)
    }

    @Test func aSandboxWithoutAClusterHasOnlyTheRisksOfItsCloud() throws {
        var bench = try bench(
            SandboxConfiguration(shards: 0), after: "atlas.createProject({ name: 'shop' }); wait('2m')")
        #expect(bench.run(Self.ids) == "")
        _ = bench.run("atlas.addAccessListEntry({ project: 'shop', cidrBlock: '0.0.0.0/0' })")
        #expect(bench.run(Self.ids) == "open-access")
    }

    @Test(arguments: [
        ("test.events", "wait('62s')", true), ("test.events", "wait('58s')", false),
        ("test.events", "wait('30s'); load.stop(); wait('2m')", false), ("other.events", "wait('2m')", false),
    ])
    func anOutageNeedsAMinuteOfWritesToTheShard(_ namespace: String, _ source: String, _ holds: Bool) throws {
        var bench = try bench(
            SandboxConfiguration(shards: 2),
            after: """
                sh.enableSharding("test", "shard-01"); sh.enableSharding("other", "shard-02")
                load.start({ namespace: "\(namespace)", batch: 10, thinkTime: "1s" }); wait("3s")
                faults.kill("shard-01-a"); faults.kill("shard-01-b")
                \(source)
                """)
        #expect(bench.run("risks().some(risk => risk.id == 'outage')") == "\(holds)")
    }

    @Test(arguments: [
        ("", "[1, 0, 0]", "", "If a-1 failed, rs-a could not"), ("", "[1, 1, 0]", "", ""),
        ("--configsvr", "[1, 0, 0]", "", "If a-1 failed, rs-a could not"),
        ("", "[1, 1, 1]", "faults.kill('a-3')", "a-3:27018 of rs-a is still down"),
        ("", "[1, 1, 1]", "faults.partition(['a-3'], ['a-2'], '1m'); faults.kill('a-3')", "a-3:27018 of rs-a"),
    ])
    func aSetOutsideTheClusterNeedsAFailoverToo(_ role: String, _ priorities: String, _ then: String, _ finding: String)
        throws
    {
        var bench = try bench(
            SandboxConfiguration(shards: 0, hosts: ["a-1", "a-2", "a-3"]),
            after: """
                for (const n of [1, 2, 3]) servers.start("a-" + n, "mongod --replSet rs-a --port 27018 --bind_ip_all \(role)")
                db = connect("a-1:27018/admin")
                rs.initiate({ _id: "rs-a", configsvr: \(!role.isEmpty),
                  members: \(priorities).map((priority, n) => ({ _id: n, host: `a-${n + 1}:27018`, priority })) })
                wait("30s")
                \(then)
                """)
        let messages = bench.run("risks().map(risk => risk.message).join()")
        #expect(finding.isEmpty ? messages.isEmpty : messages.hasPrefix(finding))
    }

    @Test func anOutageIsForgottenWithItsCluster() throws {
        let create = """
            atlas.createCluster({
              project: "p", name: "c", clusterType: "REPLICASET", instanceSize: "M20", region: "EU_WEST_2" })
            wait("11m")
            """
        var bench = try bench(
            SandboxConfiguration(shards: 0),
            after: """
                atlas.createProject({ name: "p" })
                \(create)
                load.start({ namespace: "test.events", batch: 10, thinkTime: "1s" }); wait("3s")
                faults.kill("shard-01-a"); faults.kill("shard-01-b"); wait("90s"); load.stop()
                """)
        let hasOutage = "risks().some(risk => risk.id == 'outage')"
        #expect(bench.run(hasOutage) == "true")
        for source in ["atlas.deleteCluster('p', 'c'); wait('4m')", create] {
            _ = try output(of: source, on: &bench)
            #expect(bench.run(hasOutage) == "false")
        }
    }

    @Test func aSetOutsideTheClusterHasItsOwnUsers() throws {
        var bench = try bench(
            SandboxConfiguration(shards: 0, hosts: ["a-1"]),
            after: """
                servers.write("a-1", "/etc/key", "c2hhcmVkIGtleQ==")
                servers.start("a-1", "mongod --replSet rs-a --port 27018 --bind_ip_all --keyFile /etc/key")
                db = connect("a-1:27018/admin")
                rs.initiate()
                wait("30s")
                """)
        #expect(bench.run(Self.ids) == "")
        _ = bench.run("db.createUser({ user: 'reader', pwd: 'secret', roles: ['read'] })")
        #expect(bench.run("risks().map(risk => [risk.id, risk.subject]).join()") == "locked-out,rs-a")
    }

    @Test(arguments: ["const risks = 2", "risks = 2"])
    func anOlderLabMayUseTheName(_ source: String) throws {
        var bench = try bench(after: source)
        #expect(bench.run("risks") == "2")
    }
}
