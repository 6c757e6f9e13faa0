import SimKernel

/// A process on a host of a cluster that the learner builds, or a host on which nothing has been started.
package struct HostSnapshot: Sendable, Equatable {
    package enum Role: Sendable, Equatable {
        case config, router, data
    }

    package enum State: Sendable, Equatable {
        case empty, stopped
        /// A router without config servers.
        case waiting
        /// A member of a set that has not been initiated.
        case uninitiated
        /// A router, or a server without a replica set.
        case running
        case primary, secondary
        /// Any other state of a member, such as "STARTUP2".
        case other(String)
    }

    /// How the key of a process, or the key file of a host without one, compares with those of most others.
    package enum Key: Sendable, Equatable {
        case shared, different, missing
    }

    package let host: String
    /// The path of the last file that was copied to the host.
    package let file: String?
    package var state = State.empty
    package var role: Role?
    package var port: Int?
    package var commandLine: String?
    package var replicaSet: String?
    /// The name of its shard, once the set has been added to the cluster.
    package var shard: String?
    /// Nil if no key is expected here.
    package var key: Key?
    package var hasShell: Bool = false
    /// Whether it runs with `--shardsvr`.
    package var isShardServer: Bool = false
}

extension Cluster {
    /// Snapshots of all processes and empty hosts, in the order of the hosts.
    package var hostSnapshots: [HostSnapshot] {
        let listed = servers.listed
        let local =
            listed.contains { $0.host == ServerRegistry.localhost } || servers.hosts == [ServerRegistry.localhost]
        let hosts = servers.hosts.filter { $0 != ServerRegistry.localhost } + (local ? [ServerRegistry.localhost] : [])
        let shell = shellProcess.map { servers.processes[$0].pid }
        let keyFiles = hosts.map(keyFile(on:))
        let keysInUse = listed.filter { $0.state != .stopped }.compactMap(\.key)
        let keys = keysInUse + keyFiles.compactMap(\.self)
        let counts = Dictionary(keys.map { ($0, 1) }, uniquingKeysWith: +)
        let usual = keys.max { counts[$0, default: 0] < counts[$1, default: 0] }
        return zip(hosts, keyFiles).flatMap { host, key -> [HostSnapshot] in
            let file = servers.files.last { $0.location.host == host && servers.text(at: $0.location) != nil }
            var empty = HostSnapshot(host: host, file: file?.location.path)
            empty.key = key.map { $0 == usual ? .shared : .different }
            let processes = listed.filter { $0.host == host }
            // A container without a server has only run a client.
            if processes.isEmpty { return servers.container(host) == nil ? [empty] : [] }
            return processes.map { process in
                var snapshot = snapshot(of: process, on: empty)
                snapshot.hasShell = process.pid == shell
                if process.state != .stopped {
                    snapshot.key =
                        process.key.map { $0 == usual ? .shared : .different } ?? (keysInUse.isEmpty ? nil : .missing)
                }
                return snapshot
            }
        }
    }

    /// The key in the newest file of a host that is named like a key file.
    private func keyFile(on host: String) -> String? {
        let file = servers.files.last { file in
            guard file.location.host == host else { return false }
            let name = file.location.name.lowercased()
            return name.hasSuffix("key") || name.hasSuffix("keyfile")
        }
        return file.flatMap { try? readKey(at: $0.location) }
    }

    private func snapshot(of process: ServerProcess, on host: HostSnapshot) -> HostSnapshot {
        var snapshot = host
        let line = process.line
        snapshot.role = line.program == .mongos ? .router : line.role == .config ? .config : .data
        snapshot.isShardServer = line.role == .shard && process.state != .stopped
        snapshot.port = line.port
        snapshot.commandLine = line.text
        snapshot.replicaSet = line.replicaSet
        snapshot.state = state(of: process)
        if case .member(.shard(let id), _) = process.place, self[id].isPresent { snapshot.shard = self[id].name }
        return snapshot
    }

    private func state(of process: ServerProcess) -> HostSnapshot.State {
        switch (process.state, process.place) {
        case (.stopped, _): return .stopped
        case (.starting, _): return .other("STARTUP")
        case (.stopping, _): return .other("stopping")
        case (.waitingForConfig, _): return .waiting
        case (.running, .member(let set, let index)):
            let member = self[set, index]
            if member.isDown { return .other(isOutsideConfiguration(index, in: set) ? "REMOVED" : "STARTUP") }
            if member.isPrimary { return .primary }
            if case .secondary = member.role { return .secondary }
            return .other(member.role.state.name)
        case (.running, _): return process.line.replicaSet == nil ? .running : .uninitiated
        }
    }
}
