import QueryLanguage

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
        let name = name.lowercased()
        if HostNames.isLocal(name) { return Self.localhost }
        return hosts.first { $0.lowercased() == name || address(of: $0) == name }
            ?? containers.first { $0.aliases.contains { $0.lowercased() == name } }?.name
            ?? (localNames.contains(name) ? Self.localhost : nil)
    }

    /// Whether a name means the loopback interface to the programs of a host.
    func isLoopback(_ name: String, on origin: String) -> Bool {
        HostNames.isLocal(name) || hostsFileEntry(name, on: origin)?.hasPrefix("127.") == true
    }

    /// Replaces `localhost`, or a name from the `/etc/hosts` of `origin`, with the name of the host that it means there.
    ///
    /// The file cannot redirect a host's own name to another host, because lessons do not know the sandbox's IP addresses.
    func resolved(_ address: String, on origin: String?) -> String {
        guard let origin else { return address }
        let name = HostNames.host(of: address)
        let port = address.drop { $0 != ":" }
        if isLoopback(name, on: origin) { return origin + port }
        guard let number = hostsFileEntry(name, on: origin), host(named: name) == nil else { return address }
        return (host(named: number) ?? name) + port
    }

    static let hostsFile: String = "/etc/hosts"

    /// The first IPv4 address that a host's file gives for a name.
    private func hostsFileEntry(_ name: String, on origin: String) -> String? {
        guard let text = text(at: HostPath(Self.hostsFile, on: origin)) else { return nil }
        let lines = text.lowercased().split(whereSeparator: \.isNewline)
        let entries = lines.map { line in line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace) }
        let wanted = Substring(name.lowercased())
        return entries.first { $0.dropFirst().contains(wanted) && !$0[0].contains(":") }.map { String($0[0]) }
    }

    /// A host's IP address.
    func address(of host: String) -> String {
        if host == Self.localhost { return "127.0.0.1" }
        return host.contains { $0 != "." && !$0.isNumber } ? "10.0.0.\(10 + (hosts.firstIndex(of: host) ?? 0))" : host
    }

    /// The process that was last started at "host:port". Published ports lead into their containers.
    func index(at address: String, from origin: String? = nil) -> Int? {
        let address = resolved(address, on: origin)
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
        guard process.state == .stopped else { return true }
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
                if isLoopback(name, on: process.host) { return onLoopback }
                return !onLoopback && host(named: resolved(name, on: process.host)) == process.host
            }
    }

    /// - Throws: the error of a process whose `bindIp` names another host.
    func requireOwnInterfaces(_ line: ServerCommandLine, on origin: String) throws(CommandError) {
        guard !line.bindsAll else { return }
        for name in line.binds where name.contains(where: \.isLetter) || hosts.contains(name) {
            guard let other = host(named: resolved(name, on: origin)), other != origin else { continue }
            throw .serverFailed(
                "Error setting up listener: SocketException: Cannot assign requested address (\(name):\(line.port))",
                exit: 48)
        }
    }
}
