import BSON
import LabSandbox
import LabShell
import Testing

@Suite struct WindowLengthTests {
    private func run(_ code: String) -> (value: BSONValue?, error: String?) {
        var sandbox = Sandbox(SandboxConfiguration(shards: 2), seed: 1)
        var shell = Shell(database: "shop")
        let setup = """
            sh.shardCollection("shop.a", { key: 1 }); load.start({ namespace: "shop.a" }); wait("1m")
            const a = cluster.time(); sh.moveRange("shop.a", "shard-02", { key: 90000 }); wait("3m")
            const b = new Date(a.getTime() + 60000)
            """
        _ = shell.run(setup, on: &sandbox)
        let result = shell.run(code, on: &sandbox)
        return (result.value, result.error?.message)
    }

    @Test(arguments: [
        "load.mean(W)", "cluster.migrations(W).length", "cost.report(W).hours",
        #"charts.create({ title: "t", metric: "batch_execution_times", ...W }).points"#,
    ])
    func aLengthReplacesOneEnd(call: String) {
        let windows = ["{ since: a, until: b }", #"{ since: a, for: "1m" }"#, #"{ until: b, for: "1m" }"#]
        let calls = windows.map { call.replacing("W", with: $0) }.joined(separator: ", ")
        let values: [Double] = run("[\(calls)]").value?.array?.compactMap(\.double) ?? []
        #expect(values.count == 3 && values[0] > 0 && Set(values).count == 1)
    }

    @Test(arguments: [#"{ for: "1m" }"#, #"{ since: a, until: b, for: "1m" }"#, #"{ last: "1m", for: "1m" }"#])
    func aLengthNeedsExactlyOneEnd(window: String) {
        #expect(run("load.p95(\(window))").error?.hasPrefix("window: ") == true)
    }

    @Test func aDateFarAwayGivesAnEmptyWindow() {
        #expect(run(#"load.p95({ since: new Date(8e15), for: "1h" })"#).value == .null)
        #expect(run(#"load.p95({ since: null, for: "1h" })"#).value == .null)
    }
}
