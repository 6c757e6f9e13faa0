extension Cluster {
    /// Attaches a process to a member, unless it is missing or has the wrong role or set name.
    mutating func attachProcess(to member: Int, in set: SetRef) {
        let host = self[set, member].host
        guard let index = servers.index(at: host), fits(index, in: set), isAccepted(index, as: member, in: set) else {
            return self[set].markMissing(member, at: now)
        }
        assign(index, to: member, in: set)
        note("New replica set config in use: \(self[set].name), version \(self[set].configVersion)", index)
    }

    /// Attaches processes to the new members of a changed configuration.
    mutating func attachProcesses(toNewMembersOf set: SetRef) {
        guard servers.isInUse else {
            for (index, member) in self[set].members.enumerated()
            where !member.isDown && !HostNames.resolves(member.host) {
                self[set].markMissing(index, at: now)
            }
            return
        }
        for member in self[set].members.indices where process(of: member, in: set) == nil {
            attachProcess(to: member, in: set)
            if self[set, member].isDown, process(of: member, in: set) != nil { restart(member, in: set) }
        }
    }

    var allSets: [SetRef] { [.config] + shards.map { .shard($0.id) } }

    /// Starts the member that a listening process holds the data of, or that a configuration expects at its address.
    mutating func joinSet(_ index: Int) {
        openStorage(of: index)
        if servers.processes[index].place == nil { joinExpectedSet(index) }
        guard case .member(let set, let member) = servers.processes[index].place else { return }
        if isOutsideConfiguration(member, in: set) { return note(Self.notInConfiguration, index) }
        let peer = peerAddress(of: index, in: set)
        if let peer, let refusal = refusal(of: peer, by: index) {
            return note("Heartbeat to \(peer) failed: \(refusal.message)", index)
        }
        restart(.member(set, member))
        admitWaitingProcesses(to: set)
    }

    /// Where a process looks for another running member of its set.
    private func peerAddress(of index: Int, in set: SetRef) -> String? {
        let others = self[set].members.indices.filter { member in
            guard let other = place(.member(set, member)), other != index else { return false }
            return self[set, member].isConfigured && servers.processes[other].isListening
                && !isOutsideConfiguration(member, in: set)
        }
        return (others.first { !self[set, $0].isDown } ?? others.first).map { self[set, $0].address }
    }

    private mutating func joinExpectedSet(_ index: Int) {
        for set in allSets where fits(index, in: set) {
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
        guard
            let member = self[set].members.firstIndex(where: { $0.isConfigured && servers.index(at: $0.host) == own }),
            isAccepted(index, as: member, in: set)
        else { return nil }
        // An empty process learns the configuration from a running member.
        guard servers.members(of: set).contains(where: { servers.processes[$0].isListening }) else { return nil }
        if let old = place(.member(set, member)) {
            servers.processes[old].place = nil
            self[set].wipe(member)
        }
        assign(index, to: member, in: set)
        return member
    }

    /// `--oplogSize` counts only now, when the process creates its oplog.
    private mutating func assign(_ index: Int, to member: Int, in set: SetRef) {
        discardStorage(of: index)
        servers.processes[index].place = .member(set, member)
        guard case .shard(let shard) = set else { return }
        resizeOplog(of: member, on: shard, to: (try? servers.processes[index].line.oplogBytes()) ?? Oplog.bytesLimit)
    }

    /// Whether a process has the set's name and role, and belongs to no set yet.
    private func fits(_ index: Int, in set: SetRef) -> Bool {
        let process = servers.processes[index]
        return process.isListening && process.place == nil && process.line.replicaSet == self[set].name
            && (process.line.role == .config) == (set == .config)
    }

    /// Whether the running members reach a process at a member's address, and can authenticate with it.
    private func isAccepted(_ index: Int, as member: Int, in set: SetRef) -> Bool {
        let running = servers.members(of: set).filter { servers.processes[$0].isListening }
        let active = running.filter { other in
            guard case .member(_, let peer) = servers.processes[other].place else { return false }
            return self[set, peer].isConfigured && !self[set, peer].isDown
        }
        let peers = active.isEmpty ? running : active
        return ([index] + peers).allSatisfy { leads(self[set, member].address, from: $0, to: index) }
    }
}
