import CloudPlatform
import LabSandbox
import LabShell
import Testing

@Suite struct PlatformNamesTests {
    private static let probe = #"regions.probe({ name: "x", from: "us-east1", collection: "a.b", reads: 5, "#

    @Test(arguments: [
        (
            #"traffic.service("web", { time: "5ms" }); traffic.start("x", { to: "web", rate: 5, duration: "2s" })"#,
            #"traffic.figures("x")"#, "f.issued == f.requests"
        ),
        (
            #"pools.create("p", { replicaSet: "shard-01" }); pools.run({ name: "x", reads: "p", clients: 1, thinkTime: "200ms", duration: "2s" })"#,
            #"pools.figures("x")"#, "f.latency?.p95Ms == f.p95Ms"
        ),
        (
            probe + #"duration: "2s" })"#, #"regions.figures("x")"#,
            "f.attempts == 10 && f.reads.successes == f.answered && f.failures == f.failed"
        ),
    ])
    func onlyOldEditionsHaveOldFields(start: String, figures: String, oldNames: String) {
        for rules in [SimulationRules(), SimulationRules(origin: 23), SimulationRules(behaviour: 23)] {
            var bench = Bench()
            bench.sandbox.rules = rules
            _ = bench.run(start + #"; wait("5s"); const f = "# + figures)
            for condition in ["f.requests > 0", "f.answered == f.requests", "f.failed == 0", "f.p95Ms > 0"] {
                #expect(bench.run(condition) == "true", "\(condition)")
            }
            #expect(bench.run(oldNames) == "\(rules != SimulationRules())")
        }
    }

    @Test func aStressReportHasTheSameNames() {
        var bench = Bench()
        _ = bench.run(
            #"traffic.service("web", { time: "5ms" }); stress.start({ to: "web", rate: 5, duration: "2s" }); wait("5s")"#
        )
        #expect(bench.run("const f = stress.report().whole; f.requests > 0 && f.answered == f.requests") == "true")
        #expect(bench.run("f.failed == 0 && f.p95Ms > 0 && f.success == 1") == "true")
    }

    @Test(arguments: [
        (probe + #"for: "2s" })"#, #"has no option "for""#), ("risks({ all: true })", "takes no arguments"),
        (
            #"traffic.service("web", { time: "5ms" }); traffic.start("x", { to: "web", rate: 5 }); traffic.series("x", "issued")"#,
            "there is no figure"
        ),
    ])
    func onlyOldEditionsTakeOldArguments(call: String, message: String) {
        var current = Bench()
        #expect(current.run(call).contains(message))
        var old = Bench()
        old.sandbox.rules = SimulationRules(origin: 23)
        #expect(old.run(call + "; 1 + 1") == "2")
    }

    @Test(arguments: [
        (#"faults.kill("n1")"#, #"Use nodes.kill("n1")."#), (#"faults.pause("n1", "1s")"#, #"Use nodes.pause("n1")."#),
        (#"faults.isolate("n1")"#, #"help("nodes") lists its methods."#),
        (#"faults.kill("orders-1")"#, #"Use databases.kill("orders", "orders-1")."#),
        (#"faults.kill("n2")"#, #"There is no node "n2"."#),
    ])
    func aFaultPointsToTheNamespaceOfItsTarget(fault: String, message: String) {
        var bench = Bench()
        _ = bench.run(#"nodes.add("n1"); databases.create({ name: "orders", engine: "postgres" })"#)
        #expect(bench.run(fault).contains(message))
    }

    @Test func atlasSaysThatItIgnoresComputeScaling() {
        var bench = Bench()
        bench.sandbox = Sandbox(SandboxConfiguration(shards: 0), seed: 7)
        _ = bench.run(#"atlas.createOrganization({ name: "acme" }); atlas.createProject({ name: "p" })"#)
        _ = bench.run(#"atlas.createCluster({ project: "p", name: "c", instanceSize: "M40" }); wait("15m")"#)
        let reply = bench.run(
            #"atlas.updateCluster("p", "c", { diskSizeGB: 200, autoScaling: { compute: { enabled: true } } })"#)
        #expect(reply.contains("autoScaling.compute is not simulated"))
    }
}
