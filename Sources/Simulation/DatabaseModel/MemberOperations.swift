import BSON
import PlatformCore
import QueryLanguage
import SimKernel

extension ReplicatedDatabase {
    /// - Throws: BadValue (2), listing the existing members.
    func place(_ name: String) throws(CommandError) -> Int {
        guard let place = member(named: name) else {
            let names = members.map(\.name).joined(separator: ", ")
            throw .badValue("\(self.name) has no member \"\(name)\". Members: \(names).")
        }
        return place
    }

    /// Resumes replication for a member that is reachable again.
    mutating func rejoin(_ index: Int, _ now: Micros) {
        if members[index].id == primary {
            for other in members.indices where other != index && members[other].timeline != timeline {
                follow(other, now)
            }
        } else if members[index].isCopying {
            beginCopy(index, now)
        } else {
            follow(index, now)
        }
    }

    /// STONITH: the primary's machine is switched off, reachable or not, and stays off until someone starts it.
    mutating func fencePrimary(_ now: Micros) {
        let index = primaryIndex
        if case .down = members[index].state { return }
        fail(member: index, until: nil, now)
    }

    /// Why it cannot be promoted; nil if it can.
    func promotionProblem(_ index: Int) -> String? {
        let member = members[index]
        if member.id == primary { return "is the primary" }
        if !member.isRunning { return "is not running: it is \(member.state.name)" }
        if members.contains(where: { $0.state == .promoting }) {
            return "has to wait: another member is being promoted"
        }
        if member.timeline != timeline { return "is on an older timeline: it has to follow the primary first" }
        return nil
    }

    mutating func startSentinels(_ count: Int) {
        watch.phases = (0..<count).map { _ in Int64(generator.below(1_000_000)) }
    }

    /// Writes a key through the balancer, or directly to a member.
    mutating func write(
        _ key: String, _ value: String, at name: String?, _ now: Micros
    ) throws(CommandError) -> BSONDocument {
        guard key.utf8.count <= KeyedWrites.textLimitBytes, value.utf8.count <= KeyedWrites.textLimitBytes else {
            throw .badValue("databases.write: a key or value has at most \(KeyedWrites.textLimitBytes) bytes.")
        }
        guard keyed.all.count < KeyedWrites.limit else {
            throw .badValue("databases.write: \(self.name) takes at most \(KeyedWrites.limit) manual writes.")
        }
        let chosen = try name.map { name throws(CommandError) in try place(name) }
        if let chosen, let stalePrimary = stalePrimaryIndex(chosen) {
            guard writeAtStalePrimary(stalePrimary, chosen, key, value, now) else {
                throw .illegalOperation("\(members[chosen].name) cannot accept writes: too few replicas are connected.")
            }
            return keyed.all[keyed.all.count - 1].document
        }
        if let chosen, writeCapacity(forWrites: chosen, now) == nil {
            throw .illegalOperation(
                "\(members[chosen].name) cannot accept writes: it is not the primary, or it is fenced.")
        }
        guard let index = chosen ?? members.firstIndex(where: { $0.leads.isUp && !$0.isIsolated }),
            let room = writeCapacity(forWrites: index, now), room > 0
        else {
            throw .illegalOperation("\(self.name) has no primary that can accept writes.")
        }
        members[index].position += settings.writeBytes
        members[index].sessions += 1
        counts.written += 1
        keyed.append(key, value, at: members[index].position, timeline: timeline)
        if settings.synchronous.isOff { acknowledge() }
        return keyed.all[keyed.all.count - 1].document
    }

    /// Reads a key from the named member, or else from the balancer's next server.
    func read(_ key: String, _ name: String?) throws(CommandError) -> String? {
        let index: Int
        if let name {
            index = try place(name)
        } else {
            let servers = readServers
            guard !servers.isEmpty else { throw .illegalOperation("No server of \(self.name) is up.") }
            index = servers[roundRobinIndex % servers.count]
        }
        guard members[index].isRunning else {
            throw .illegalOperation("\(members[index].name) does not answer: it is \(members[index].state.name).")
        }
        if stalePrimaryIndex(index) != nil {
            return keyed.value(key, ofStalePrimary: members[index].id, timeline: members[index].timeline, forks)
        }
        let shown = members[index].id == primary ? members[index].position : members[index].replayed
        return keyed.value(key, to: min(shown, common(with: members[index])))
    }
}

extension KeyedWrites.Write {
    var document: BSONDocument {
        [
            "number": .number(Int64(number)), "key": .string(key), "value": .string(value),
            "lsn": .string(LogPosition.text(position)), "fate": .string(fate.rawValue),
        ]
    }
}
