extension Cluster {
    /// Why a process cannot reach "host:port"; nil if it can.
    ///
    /// The messages are those of the server's heartbeats: no process listens there, it listens on localhost only, or
    /// the key files differ.
    func refusal(of given: String, by index: Int) -> String? {
        let own = servers.processes[index]
        let address = HostNames.resolved(given, on: own.host)
        guard let host = servers.host(named: HostNames.host(of: address)) else {
            return "Error connecting to \(address) :: caused by :: Could not find address for \(address): "
                + "SocketException: onInvoke :: caused by :: Host not found (authoritative)"
        }
        guard let other = servers.process(at: address), other.isListening,
            other.host == own.host || servers.listens(other, onLoopback: false)
        else {
            let port = address.drop { $0 != ":" }
            return "Error connecting to \(address) (\(servers.address(of: host))\(port)) :: caused by :: onInvoke :: "
                + "caused by :: Connection refused"
        }
        return keyRefusal(of: other, by: own)
    }

    /// Why authentication by key file fails between two processes; nil if it succeeds.
    func keyRefusal(of other: ServerProcess, by own: ServerProcess) -> String? {
        if own.key == other.key { return nil }
        return own.key == nil ? Self.noKey : Self.otherKey
    }

    static let otherKey = "Authentication failed."
    static let noKey = "Command replSetHeartbeat requires authentication"

    /// The process of a member; nil in a ready-made cluster.
    func process(of member: Int, in set: SetRef) -> ServerProcess? {
        servers.processes.first { $0.place == .member(set, member) }
    }
}
