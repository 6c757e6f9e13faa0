import TrafficModel

/// The commands that the parts of the service map offer.
extension TrafficMenus {
    static func caller(_ caller: ServiceMapSnapshot.Caller) -> [SceneCommand] {
        let name = caller.name
        func change(_ title: String, _ options: ShellCode, needsValue: Bool = false) -> SceneCommand {
            SceneCommand(title, "traffic.configure(\(name), { \(options) })", needsValue: needsValue)
        }
        let figures = SceneCommand("Figures of the last minute", "traffic.figures(\(name), { last: \"1m\" })")
        guard caller.isRunning, !caller.isAsync else { return [figures] }
        var commands = [
            figures, change("Set the timeout", "timeout: \"500ms\"", needsValue: true),
            change("Do not retry", "retries: 0"),
            change("Retry within a budget", "retries: { attempts: 3, budget: 0.1 }"),
            caller.breaker == nil
                ? change("Add a circuit breaker", "breaker: true")
                : change("Remove the circuit breaker", "breaker: null"),
        ]
        if caller.service == nil {
            commands.append(SceneCommand("Stop sending", "traffic.stop(\(name))"))
        } else if caller.cache == nil {
            commands.append(
                SceneCommand("Add a cache", "traffic.cache(\(name), { size: 1000, ttl: \"1m\" })", needsValue: true))
        }
        return commands
    }

    static func cache(_ cache: ServiceMapSnapshot.Cache, of call: String) -> [SceneCommand] {
        [
            SceneCommand("Empty it", "traffic.flush(\(call))"),
            SceneCommand("Double its size", "traffic.cache(\(call), { size: \(max(2 * cache.size, 100)) })"),
            SceneCommand("Set the TTL", "traffic.cache(\(call), { ttl: \"1m\", jitter: 0.2 })", needsValue: true),
            SceneCommand("Coalesce misses", "traffic.cache(\(call), { coalesce: true })"),
        ]
    }

    static func service(_ service: ServiceMapSnapshot.Service) -> [SceneCommand] {
        let commands = self.service(named: service.name)
        guard let server = service.servers.first else { return commands }
        let speed: SceneCommand =
            service.slow > 0
            ? SceneCommand("Run \(server) at normal speed", "traffic.slow(\(server), 1)")
            : SceneCommand("Slow down \(server)", "traffic.slow(\(server), 10)")
        let life: SceneCommand =
            service.down > 0
            ? SceneCommand("Start \(server) again", "traffic.restart(\(server))")
            : SceneCommand("Kill \(server)", "traffic.kill(\(server))")
        return commands + (service.down > 0 ? [life] : [speed, life])
    }
}
