import SimKernel

extension Cluster {
    /// A mongos loads the catalog from its config servers before it listens, and retries every two seconds.
    mutating func pollConfigServers(_ index: Int, pid: Int) {
        let process = servers.processes[index]
        guard process.state == .waitingForConfig, process.pid == pid else { return }
        if let refusal = configRefusal(of: index) {
            note("Error initializing sharding state, sleeping for 2 seconds and retrying: \(refusal)", index)
            events.schedule(.configServerPoll(UInt16(index), pid: UInt32(pid)), at: now + Self.routerRetry)
            return
        }
        servers.processes[index].state = .running
        note("Waiting for connections on port \(process.line.port)", index)
        if case .router(let router) = process.place {
            restart(.router(router))
        } else {
            routers.append(Router(host: process.name, startedAt: now))
            servers.processes[index].place = .router(routers.count - 1)
        }
    }

    private static let routerRetry: Micros = .seconds(2)

    /// Why a mongos cannot read the catalog; nil if it can.
    private func configRefusal(of index: Int) -> String? {
        let line = servers.processes[index].line
        let unknown =
            "FailedToSatisfyReadPreference: Could not find host matching read preference { mode: \"nearest\" } for set "
            + line.configSet
        guard configServers.name == line.configSet, let primary = configServers.primary else { return unknown }
        var reason = unknown
        for host in line.configHosts {
            if let refusal = refusal(of: host, by: index) {
                if refusal == .otherKey { reason = "AuthenticationFailed: \(refusal.message)" }
                if refusal == .noKey { reason = "Unauthorized: Command find requires authentication" }
                continue
            }
            let found = servers.process(at: host, from: servers.processes[index].host)
            guard case .member(.config, _)? = found?.place else { continue }
            // Like a driver, it continues with the names in the set's configuration.
            guard let target = place(.member(.config, primary)) else { return nil }
            if leads(configServers.members[primary].address, from: index, to: target) { return nil }
        }
        return reason
    }
}
