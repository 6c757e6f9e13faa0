/// Why a process cannot reach another one.
enum PeerRefusal: Equatable {
    case unknownHost(address: String)
    /// No process listens there, or it listens on localhost only.
    case notListening(address: String, ipAddress: String)
    case otherKey
    case noKey

    /// The message of the server's heartbeats.
    var message: String {
        switch self {
        case .unknownHost(let address):
            "Error connecting to \(address) :: caused by :: Could not find address for \(address): "
                + "SocketException: onInvoke :: caused by :: Host not found (authoritative)"
        case .notListening(let address, let ipAddress):
            "Error connecting to \(address) (\(ipAddress)\(address.drop { $0 != ":" })) :: caused by :: onInvoke :: "
                + "caused by :: Connection refused"
        case .otherKey: "Authentication failed."
        case .noKey: "Command replSetHeartbeat requires authentication"
        }
    }
}

extension Cluster {
    /// Why a process cannot reach "host:port"; nil if it can.
    func refusal(of given: String, by index: Int) -> PeerRefusal? {
        let own = servers.processes[index]
        let address = servers.resolved(given, on: own.host)
        let name = HostNames.host(of: given).lowercased()
        guard let host = servers.host(named: HostNames.host(of: address)), knows(name, of: host, on: own.host) else {
            return .unknownHost(address: address)
        }
        guard let other = servers.process(at: address), other.isListening, isBound(other, to: name, for: own.host)
        else { return .notListening(address: address, ipAddress: servers.address(of: host)) }
        return keyRefusal(of: other, by: own)
    }

    /// Only containers know the names of containers.
    private func knows(_ name: String, of host: String, on origin: String) -> Bool {
        servers.container(host) == nil || servers.container(origin) != nil
            || servers.localNames.contains(name)
    }

    /// Whether a process listens on the interface that a name means on another host, or on its own.
    private func isBound(_ process: ServerProcess, to name: String, for origin: String) -> Bool {
        guard process.host == origin else { return servers.listens(process, onLoopback: false) }
        // A lab does not say which interface the other names of the learner's machine stand for.
        if origin == ServerRegistry.localhost && servers.localNames.contains(name) {
            return true
        }
        return servers.listens(process, onLoopback: servers.isLoopback(name, on: origin))
    }

    /// Whether an address leads from one process to another. A process finds itself in a configuration in the same way.
    func leads(_ address: String, from origin: Int, to index: Int) -> Bool {
        servers.index(at: address, from: servers.processes[origin].host) == index
            && refusal(of: address, by: origin) == nil
    }

    /// Why authentication by key file fails between two processes; nil if it succeeds.
    func keyRefusal(of other: ServerProcess, by own: ServerProcess) -> PeerRefusal? {
        if own.key == other.key { return nil }
        return own.key == nil ? .noKey : .otherKey
    }

    /// The process of a member; nil in a ready-made cluster.
    func process(of member: Int, in set: SetRef) -> ServerProcess? {
        servers.processes.first { $0.place == .member(set, member) }
    }
}
