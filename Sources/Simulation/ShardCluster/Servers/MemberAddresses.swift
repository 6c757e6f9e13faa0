/// Members whose address no longer leads to their process, or leads to it again.
extension Cluster {
    static let notInConfiguration: String =
        "Locally stored replica set configuration does not have a valid entry for the current node; waiting for "
        + "reconfig or remote heartbeat"

    /// Whether a member's process runs, but does not listen at the configured address. It then calls itself REMOVED,
    /// and is down for the other members.
    func isOutsideConfiguration(_ member: Int, in set: SetRef) -> Bool {
        guard self[set, member].isDown, let index = place(.member(set, member)) else { return false }
        return servers.processes[index].isListening && !leads(self[set, member].address, from: index, to: index)
    }

    /// The process of the member with a configured address, in the set of another process.
    package func member(_ address: String, ofSetAt seed: String) -> ServerProcess? {
        guard case .member(let set, _)? = servers.process(at: seed)?.place,
            let member = self[set].members.firstIndex(where: { $0.isConfigured && $0.address == address })
        else { return nil }
        return process(of: member, in: set)
    }

    /// The member whose process an entry names, unless another entry has that member's present name.
    func member(
        named entry: ConfigurationDocument.Entry, of document: ConfigurationDocument, in set: SetRef
    ) -> Int? {
        guard case .member(set, let member)? = servers.process(at: entry.host)?.place else {
            return nil
        }
        let present = self[set, member].host
        return present == entry.host || !document.entries.contains { $0.host == present } ? member : nil
    }

    /// Renames the members that a new configuration lists by another of their names, and returns them.
    mutating func renameMembers(as document: ConfigurationDocument, in set: SetRef) -> [Int] {
        document.entries.compactMap { entry in
            guard let member = member(named: entry, of: document, in: set), self[set, member].address != entry.address
            else { return nil }
            self[set].rename(member, to: entry.host, alias: entry.alias)
            return member
        }
    }

    /// A running process leaves or joins its set, depending on whether the member's address leads to it now.
    mutating func checkAddress(of member: Int, in set: SetRef) {
        guard let index = place(.member(set, member)), servers.processes[index].isListening else { return }
        if self[set, member].isDown { return joinSet(index) }
        guard !leads(self[set, member].address, from: index, to: index) else { return }
        note(Self.notInConfiguration, index)
        _ = self[set].flushJournal(of: member)
        kill(member, in: set)
    }

    /// Looks for the missing members after a change of `/etc/hosts`. The others keep their connections.
    mutating func resolveMembersAgain() {
        for set in allSets {
            guard let running = servers.members(of: set).first(where: { servers.processes[$0].isListening }) else {
                continue
            }
            for (member, old) in self[set].members.enumerated() where old.isConfigured && old.isDown {
                guard process(of: member, in: set) == nil else {
                    checkAddress(of: member, in: set)
                    continue
                }
                let host = servers.resolved(old.address, on: servers.processes[running].host)
                guard !self[set].members.contains(where: { $0.host == host }) else { continue }
                self[set].rename(member, to: host, alias: old.address)
            }
            admitWaitingProcesses(to: set)
        }
    }
}
