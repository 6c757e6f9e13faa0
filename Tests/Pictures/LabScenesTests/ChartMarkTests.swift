import LabEngine
import LabFormat
import LabViews
import Scenes
import Testing

@testable import LabScenes

@Suite struct ChartMarkTests {
    @Test(arguments: [
        (#"load.stop("backup"); wait("1m")"#, ["stop backup"]), ("sh.addShard()", ["addShard"]),
        (#"traffic.configure("app/db", { timeout: "1s" })"#, ["configure app/db timeout: 1s"]),
        (#"db.getSiblingDB("a").b.drop() // It's (too) large."#, ["drop"]),
        (#"for (const n of [1]) { a.b(")") }; c(d(1))"#, ["b", "c d 1"]), (")(", []), ("charts.create({})", []),
        ("systemctl restart mongod", ["systemctl restart mongod"]),
    ])
    func aCommandHasAShortName(code: String, names: [String]) {
        #expect(CommandName(code).names == names)
    }

    @Test func aDashboardHasGoalsAndMarkersAndKeepsItsColours() throws {
        let setup = """
            for (const name of ["web", "api"]) traffic.service(name, { time: "5ms" })
            traffic.start("users", { to: "web", rate: 5 }); traffic.start("apps", { to: "api", rate: 5 })
            alerts.add({ name: "errors", metric: "traffic_success", under: 0.9 })
            alerts.add({ name: "slow", metric: "traffic_p95", label: "users", over: 50 })
            wait("1m")
            """
        let blocks = ["traffic_success", "traffic_p95", "traffic_p99\natMost: 80"].map {
            "```chart\ntitle: T\ntab: A\nseries: \($0)\n```\n\n"
        }
        var session = try session(shell(setup, "setup") + blocks.joined())
        let before = try #require(StepDashboard(session)).panels(onTab: 0).compactMap(\.chart)
        #expect(before.map(\.data.goal) == [.init(0.9, side: .atLeast), nil, .init(80, side: .atMost)])
        #expect(before[0].marks == [])
        for line in ["sh.addShard('extra'); wait('1m')", "cluster.shards()"] { _ = session.handle(.command(line)) }
        let after = try #require(StepDashboard(session)).panels(onTab: 0).compactMap(\.chart)
        #expect(after[0].marks.map(\.text) == ["addShard extra", "extra added"])
        #expect(after[0].named.map(\.ink) == before[0].named.map(\.ink))
    }

    @Test func markersRevealNothingOfAnUndiagnosedCase() throws {
        let text = """
            ---
            title: An incident
            sandbox: { shards: 1 }
            scenario: fixed
            cases:
              - { id: disk, title: A slow disk, observe: 'true' }
            ---
            ```shell setup case=disk
            const culprit = "shard-01-c"
            traffic.service("web", { time: "5ms" }); traffic.start("users", { to: "web", rate: 5 }); wait("20s")
            sh.addShard("secret"); faults.slowDisk(culprit, 5); traffic.slow("web-1", 3); wait("20s")
            ```
            ## Find {.reading}
            ```chart
            title: Latency
            series: traffic_p95
            tab: Service
            ```
            """
        let lab = try #require(parseLab(text: text, path: "labs/sample/lab.md").lab)
        var session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann"))
        #expect(session.hidesCase)
        #expect(SandboxCharts(session.state.sandbox).addedShards.map(\.text) == ["secret added"])
        _ = session.handle(.command("sh.addShard('own'); wait('1m')"))
        let chart = try #require(StepDashboard(session)?.panels(onTab: 0).first?.chart)
        #expect(chart.marks.map(\.text) == ["addShard own", "own added"])
        for secret in ["secret", "culprit", "shard-01-c", "slow"] {
            #expect(!(chart.markup().source + chart.tableMarkup.source).contains(secret))
        }
    }

    @Test func aChecksRunPlotsItsQuantity() throws {
        let setup = """
            for (const name of ["web", "db"]) traffic.service(name, { time: "50ms", workers: 1 })
            traffic.call("web/db"); traffic.start("users", { to: "web", rate: 100, timeout: "1s" })
            """
        let check = """
            ```check points=1 "Served"
            const success = fork(() => { wait("20s"); return 100 * traffic.success("users", { last: "20s" }) })
            success >= 90   // Too few.
            ```

            ```quantity
            value: success
            unit: "%"
            label: Success
            marks: success
            ```

            ```show "the run"
            ```
            """
        var session = try session(step: "scene: services", shell(setup, "setup") + check)
        _ = session.handle(.check)
        let run = try #require(session.shownRun(in: session.currentVerdicts))
        let picture = try #require(CheckPicture(run, in: session, verdicts: session.currentVerdicts))
        let chart = picture.stage.chart(of: picture.playback)
        #expect(chart.data.title == "Success")
        #expect(chart.data.goal == .init(90, side: .atLeast))
        let lowest = try #require(chart.data.lines[0].points.map(\.y).min())
        #expect(try #require(picture.stage.scene.level(of: "success")).value <= lowest)
    }
}
