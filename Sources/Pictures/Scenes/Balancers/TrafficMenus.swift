import CloudPlatform
import TrafficModel
import Wording

/// The commands that the parts of the balancers scene offer.
enum TrafficMenus {
    static func client(_ client: TrafficSnapshot.Client) -> [SceneCommand] {
        if let test = client.test {
            let report = SceneCommand("Show the report", "stress.report(\(test.name))")
            return test.hasEnded ? [report] : [report, SceneCommand("Stop the test", "stress.stop(\(test.name))")]
        }
        let name = client.name
        var commands = [
            SceneCommand("Figures of the last minute", "traffic.figures(\(name), { last: \"1m\" })"),
            SceneCommand("Errors by kind", "traffic.errors(\(name))"),
        ]
        guard client.isRunning else { return commands }
        if client.users == nil {
            commands.append(SceneCommand("Double the rate", "traffic.rate(\(name), \(max(1, Int(2 * client.rate))))"))
        }
        return commands + [SceneCommand("Stop sending", "traffic.stop(\(name))")]
    }

    static func newClients(of target: String) -> [SceneCommand] {
        [
            SceneCommand("Start clients", "traffic.start(\"visitors\", { to: \(target), rate: 10 })"),
            SceneCommand("Run a stress test", "stress.run({ to: \(target), rate: 100, duration: \"60s\" })"),
        ]
    }

    static func balancer(_ balancer: TrafficSnapshot.Balancer) -> [SceneCommand] {
        let (name, settings) = (balancer.name, balancer.settings)
        guard !balancer.isDown else { return [SceneCommand("Start it again", "traffic.restart(\(name))")] }
        // These options belong to one algorithm, and the others reject them.
        let resets: ShellCode =
            !settings.weights.isEmpty ? ", weights: {}" : settings.slack != nil ? ", slack: null" : ""
        let others = BalancingAlgorithm.allCases.filter { $0 != settings.algorithm && $0 != .weighted }
        let algorithms = others.map { algorithm in
            SceneCommand(
                "\(capitalised(algorithm.words)): \(algorithm.rule)",
                "traffic.configure(\(name), { algorithm: \(algorithm.rawValue)\(resets) })")
        }
        let check = settings.check ?? BalancerSettings.Check()
        let times: ShellCode = "interval: \(span(check.interval)), timeout: \(span(check.timeout))"
        let connect: ShellCode = check.isRequest ? "false" : "true"
        let change = SceneCommand(
            settings.check == nil ? "Add a health check" : "Edit the health check",
            "traffic.configure(\(name), { check: { \(times), fall: \(check.fall), rise: \(check.rise), connect: \(connect) } })",
            needsValue: true)
        return algorithms + [change]
    }

    static func server(_ server: TrafficSnapshot.Server, of service: TrafficSnapshot.Service) -> [SceneCommand] {
        let name = server.name
        let kill = SceneCommand("Kill it", "traffic.kill(\(name))")
        let drain = SceneCommand("Drain and remove it", "traffic.drain(\(name))")
        let speed =
            server.slowdownFactor == 1
            ? SceneCommand("Make it hang", "traffic.slow(\(name), 10000)")
            : SceneCommand("Back to normal speed", "traffic.slow(\(name), 1)")
        let own: [SceneCommand] =
            switch server.state {
            case .up: [speed, kill, drain]
            case .down: [SceneCommand("Start it again", "traffic.restart(\(name))"), drain]
            case .starting, .draining: [kill]
            }
        return own + self.service(named: service.name)
    }

    static func service(named name: String) -> [SceneCommand] {
        [
            SceneCommand("Add a server", "traffic.add(\(name))"),
            SceneCommand("List the servers", "traffic.servers(\(name))"),
        ]
    }

    private static func span(_ micros: Int64) -> String {
        micros % 1_000_000 == 0 ? "\(micros / 1_000_000)s" : "\(micros / 1_000)ms"
    }
}
