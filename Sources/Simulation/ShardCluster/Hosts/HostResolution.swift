/// Finds hosts by their names, and processes by their addresses.
extension ServerRegistry {
    /// The learner's machine, which exists even if `hosts` does not list it.
    package static let localhost: String = "localhost"
    /// An address at which no process can listen.
    package static let disconnected: String = "localhost:0"

    func container(_ name: String) -> Container? { containers.first { $0.name == name } }

    /// The host with this name, alias or IP address, in any case.
    package func host(named name: String) -> String? {
        if hosts.contains(name) { return name }
        guard rules.runsHostsLikeServers else { return nil }
        let name = name.lowercased()
        if HostNames.isLocal(name) { return Self.localhost }
        return hosts.first { $0.lowercased() == name || address(of: $0) == name }
            ?? containers.first { $0.aliases.contains { $0.lowercased() == name } }?.name
            ?? (localNames.contains(name) ? Self.localhost : nil)
    }

    /// A host's IP address.
    func address(of host: String) -> String {
        if host == Self.localhost { return "127.0.0.1" }
        return host.contains { $0 != "." && !$0.isNumber } ? "10.0.0.\(10 + (hosts.firstIndex(of: host) ?? 0))" : host
    }

    /// The process that was last started at "host:port". Published ports lead into their containers.
    func index(at address: String, from origin: String? = nil) -> Int? {
        let address = HostNames.resolved(address, on: origin)
        guard rules.runsHostsLikeServers else { return processes.firstIndex { $0.name == address } }
        guard var host = host(named: HostNames.host(of: address)), var port = HostNames.port(of: address) else {
            return nil
        }
        if host == Self.localhost, let container = container(publishing: port) {
            host = container.name
            port = container.ports[port] ?? port
        }
        return processes.indices.filter { processes[$0].line.port == port && processes[$0].host == host }
            .max { processes[$0].pid < processes[$1].pid }
    }

    func process(at address: String, from origin: String? = nil) -> ServerProcess? {
        index(at: address, from: origin).map { processes[$0] }
    }

    /// The process given by "host:port", or by a host with exactly one.
    func index(of text: String) -> Int? {
        if let exact = index(at: text) { return exact }
        let host = host(named: text)
        let there = processes.indices.filter { processes[$0].host == host && isListed($0) }
        return there.count == 1 ? there[0] : nil
    }

    /// False for a stopped process whose address another one has taken, or whose container is gone.
    func isListed(_ index: Int) -> Bool {
        let process = processes[index]
        guard process.state == .stopped, rules.runsHostsLikeServers else { return true }
        return !process.isReplaced && self.index(at: process.name) == index
    }

    var listed: [ServerProcess] { processes.indices.filter(isListed).map { processes[$0] } }

    func isTaken(_ port: Int, on host: String) -> Bool {
        processes.contains { $0.host == host && $0.line.port == port && $0.state != .stopped }
            || host == Self.localhost && container(publishing: port) != nil
    }

    /// Whether `bindIp` includes the loopback interface, or else the one that other hosts connect to.
    func listens(_ process: ServerProcess, onLoopback: Bool) -> Bool {
        process.line.bindsAll
            || process.line.binds.contains { name in
                if ["*", "0.0.0.0", "::"].contains(name) { return true }
                return HostNames.isLocal(name) ? onLoopback : !onLoopback && host(named: name) == process.host
            }
    }
}
