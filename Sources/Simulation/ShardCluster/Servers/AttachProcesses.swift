extension Cluster {
    /// Attaches a process to a member, unless it is missing or has the wrong role or set name.
    mutating func attachProcess(to member: Int, in set: SetRef) {
        let host = self[set, member].host
        guard let index = servers.index(at: host), fits(index, in: set) else {
            return self[set].markMissing(member, at: now)
        }
        assign(index, to: member, in: set)
        note("New replica set config in use: \(self[set].name), version \(self[set].configVersion)", index)
    }

    /// Attaches processes to the new members of a changed configuration.
    mutating func attachProcesses(toNewMembersOf set: SetRef) {
        guard servers.isInUse else { return }
        for member in self[set].members.indices where process(of: member, in: set) == nil {
            attachProcess(to: member, in: set)
            if rules.runsHostsLikeServers, self[set, member].isDown, process(of: member, in: set) != nil {
                restart(member, in: set)
            }
        }
    }

    /// Attaches a started process to the member that a configuration expects at its address.
    mutating func joinExpectedSet(_ index: Int) {
        let sets = [SetRef.config] + shards.map { .shard($0.id) }
        for set in sets where fits(index, in: set) {
            if takePlace(index, in: set) != nil { return }
        }
    }

    /// Lets empty processes join that were started while no member was running.
    mutating func admitWaitingProcesses(to set: SetRef) {
        for index in servers.processes.indices where fits(index, in: set) {
            if let member = takePlace(index, in: set) { restart(.member(set, member)) }
        }
    }

    private mutating func takePlace(_ index: Int, in set: SetRef) -> Int? {
        let own = servers.index(at: servers.processes[index].name)
        guard let member = self[set].members.firstIndex(where: { $0.isConfigured && servers.index(at: $0.host) == own })
        else { return nil }
        if rules.runsHostsLikeServers {
            // An empty process learns the configuration from a running member.
            guard servers.members(of: set).contains(where: { servers.processes[$0].isListening }) else { return nil }
            if let old = place(.member(set, member)) {
                servers.processes[old].place = nil
                self[set].wipe(member)
            }
        }
        assign(index, to: member, in: set)
        return member
    }

    /// `--oplogSize` counts only now, when the process creates its oplog.
    private mutating func assign(_ index: Int, to member: Int, in set: SetRef) {
        servers.processes[index].place = .member(set, member)
        guard rules.hasMemberOplogs, case .shard(let shard) = set else { return }
        resizeOplog(of: member, on: shard, to: (try? servers.processes[index].line.oplogBytes()) ?? Oplog.bytesLimit)
    }

    /// Whether a process has the set's name and role, belongs to no set yet, and can authenticate with the members.
    private func fits(_ index: Int, in set: SetRef) -> Bool {
        let process = servers.processes[index]
        guard process.isListening, process.place == nil, process.line.replicaSet == self[set].name,
            (process.line.role == .config) == (set == .config)
        else { return false }
        return servers.processes.indices.allSatisfy { other in
            guard case .member(set, _) = servers.processes[other].place, servers.processes[other].isListening else {
                return true
            }
            return refusal(of: process.name, by: other) == nil
        }
    }
}
