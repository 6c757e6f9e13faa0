import LabSandbox
import LabShell
import Testing

/// How the simulated namespaces read durations, and what they answer.
@Suite struct PlatformReplyTests {
    private static let web = "traffic.service('web', { servers: 2, time: '20 ms' }); "

    @Test(arguments: [
        ("nodes.add('n1')", "Added node n1 at 10.0.1.2:7000."),
        (web + "traffic.add('web', 1)", "web has 3 servers (1 starting)."),
        (
            web + "traffic.balancer('lb', { to: 'web' }); traffic.configure('lb', { check: { interval: '2 s' } })",
            "Updated lb: check."
        ),
        ("faults.kill('shard-01', '1 minute')", "Killed shard-01-a."),
    ])
    func aChangeIsShownAsOneSentence(source: String, sentence: String) {
        var bench = Bench()
        let result = bench.shell.run(source, on: &bench.sandbox)
        #expect(result.brief == [.text(sentence, hasCut: false)])
        #expect(result.text.contains("{"))
    }

    @Test(arguments: [
        "nodes.add('n1').port", "print(nodes.add('n1'))", "nodes.add('n1'); nodes.status('n1')",
        "fork(() => nodes.add('n1'))",
    ])
    func scriptsGetTheValue(source: String) {
        var bench = Bench()
        let result = bench.shell.run(source, on: &bench.sandbox)
        #expect(result.brief.isEmpty && result.text.contains("7000"))
    }

    @Test func durationsMayHaveSpacesAndWords() {
        var bench = Bench()
        #expect(bench.run("wait('1 min 30 seconds')") == "1 min 30 s passed.")
        #expect(bench.run("cluster.migrations({ last: '15 min' })") == "[]")
        for text in ["1 5m", "15 months", "min", ""] {
            #expect(bench.run("wait('\(text)')").hasPrefix("wait: \"\(text)\" is not a valid duration."))
        }
    }

    @Test func errorsAreNamedAfterTheirNamespace() {
        var bench = Bench()
        #expect(bench.run("traffic.kill('x')").hasPrefix("TrafficError[BadValue]: "))
        #expect(bench.run("nodes.kill('x')").hasPrefix("NodeError"))
    }

}
