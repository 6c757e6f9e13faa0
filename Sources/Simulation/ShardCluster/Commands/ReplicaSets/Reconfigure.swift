import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// replSetReconfig: on a primary, a safe change of the voters; with `force`, on any member.
    mutating func reconfigure(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["force"])
        let (set, member) = try processAddressed(request)
        guard let document = request.target.document else {
            throw CommandError(code: 0, codeName: "OK", message: "no configuration specified")
        }
        let force = try arguments.bool("force") ?? false
        if !force { try requireSafePrimary(member, in: set) }
        let parsed = try ConfigurationDocument(document, on: process(of: member, in: set)?.host, among: servers)
        try refuseIgnoredOptions(of: document, action: "reconfig")
        if document["configsvr"]?.truthy == true, set != .config {
            throw .newReplicaSetConfigurationIncompatible(
                "Nodes being used for config servers must be started with the --configsvr flag")
        }
        let old = self[set].configuration(of: member)
        let version = force ? forcedVersion(over: old, parsed) : parsed.version
        let term = force ? -1 : self[set, member].ballot.term
        try check(parsed, .init(term: term, number: version), over: old, at: member, in: set, force: force)
        try checkArbiters(
            parsed.entries.map(\.settings), over: old.entries.map(\.settings), at: request.node, in: set, force: force)
        if !force {
            let voters = parsed.entries.filter { $0.settings.votes > 0 }
            try requireQuorum(of: voters.map { ($0.address, answers($0, to: member, in: set)) })
        }
        // New voters must not outvote the old ones, which could still elect a primary under the old configuration.
        if !force, Self.changedVoters(parsed, over: old).count > 1 {
            try requireQuorum(of: old.voters.map { (self[set, $0].address, answers($0, to: member, in: set)) })
        }
        if !force, case .shard(let shard) = set, parsed.entries.contains(where: { $0.settings.secondaryDelaySecs > 0 }),
            !self[set].isDisturbed
        {
            recordNoopIfIdle(on: shard)
        }
        if force, case .shard(let shard) = set, self[set].members.contains(where: { $0.isPrimary && $0.isResponsive }) {
            riskHistory.forcedReconfigurations[shard] = now
        }
        let renamed = renameMembers(as: parsed, in: set)
        let slots = self[set].addHosts(of: parsed, at: now)
        attachProcesses(toNewMembersOf: set)
        let configuration = SetConfiguration(
            version: .init(term: term, number: version),
            entries: zip(slots, parsed.entries).map { .init(member: $0, id: $1.id, settings: $1.settings) },
            settings: parsed.settings,
            writeConcernMajorityJournalDefault: parsed.writeConcernMajorityJournalDefault)
        adopt(configuration, at: member, in: set)
        for member in renamed { checkAddress(of: member, in: set) }
        return .reply(success(), latency: force ? CommandCosts.local : CommandCosts.metadata)
    }

    /// Only a primary may change the configuration, and only after a majority has the last change.
    private func requireSafePrimary(_ member: Int, in set: SetRef) throws(CommandError) {
        let own = self[set, member]
        guard own.isWritablePrimary else {
            throw .notWritablePrimary(
                "New config is rejected :: caused by :: replSetReconfig should only be run on a writable PRIMARY. "
                    + "Current state \(shownState(of: own).name);")
        }
        let configuration = self[set].configuration(of: member)
        let holders = configuration.voters.filter { self[set, $0].installed == own.installed }
        guard holders.count >= configuration.majority else {
            throw CommandError(
                .currentConfigNotCommittedYet,
                "Cannot run replSetReconfig because the current config: "
                    + "\(own.installed.serverText) is not majority committed.")
        }
    }

    /// A forced configuration skips many versions, so that it wins over changes on the other side of a partition.
    private mutating func forcedVersion(over old: SetConfiguration, _ new: ConfigurationDocument) -> Int {
        max(old.version.number, new.version) + 10_000 + Int(generator.below(90_000))
    }

    private func check(
        _ new: ConfigurationDocument, _ version: SetConfiguration.Version, over old: SetConfiguration, at member: Int,
        in set: SetRef, force: Bool
    ) throws(CommandError) {
        let name = self[set].name
        guard new.name == name else {
            throw .invalidReplicaSetConfig(
                "Rejecting reconfig where new config set name differs from command line set name, new config set "
                    + "name: \(new.name), old config set name: \(name)")
        }
        guard old.version < version else {
            throw .newReplicaSetConfigurationIncompatible(
                "New replica set configuration version and term must be greater than old, but "
                    + "\(version.serverText) is not greater than \(old.version.serverText) for replica set \(new.name)")
        }
        if let id = new.replicaSetID, id != self[set].id {
            throw .newReplicaSetConfigurationIncompatible(
                "New and old configurations differ in replica set ID; old was \(self[set].id.hex), and new is \(id.hex)"
            )
        }
        try checkMembers(new, over: old, in: set)
        if !force { try checkVoters(new, over: old) }
        guard let own = new.entries.first(where: { isOwn($0, of: new, at: member, in: set) }) else {
            throw CommandError(
                .nodeNotFound,
                "No host described in new configuration with \(version.serverText) for replica set \(name) "
                    + "maps to this node")
        }
        if !force, own.settings.arbiterOnly || own.settings.priority == 0 {
            throw CommandError(
                .nodeNotElectable,
                "This node, \(own.address), with _id MemberId(\(own.id)) is not electable under the new "
                    + "configuration with \(version.serverText) for replica set \(name)")
        }
    }

    private func isOwn(
        _ entry: ConfigurationDocument.Entry, of new: ConfigurationDocument, at member: Int, in set: SetRef
    ) -> Bool {
        guard let index = place(.member(set, member)) else { return entry.host == self[set, member].host }
        return self.member(named: entry, of: new, in: set) == member && leads(entry.address, from: index, to: index)
    }

    private func checkMembers(
        _ new: ConfigurationDocument, over old: SetConfiguration, in set: SetRef
    ) throws(CommandError) {
        for entry in new.entries {
            for before in old.entries {
                let host = self[set, before.member].address
                guard host == entry.address else { continue }
                guard before.id == entry.id else {
                    throw .newReplicaSetConfigurationIncompatible(
                        "New and old configurations both have members with host of \(host) but in the new "
                            + "configuration the _id field is \(entry.id) and in the old configuration it is "
                            + "\(before.id) for replica set \(new.name)")
                }
                for (field, isSame) in [
                    ("buildIndexes", before.settings.buildIndexes == entry.settings.buildIndexes),
                    ("arbiterOnly", before.settings.arbiterOnly == entry.settings.arbiterOnly),
                ] where !isSame {
                    throw .newReplicaSetConfigurationIncompatible(
                        "New and old configurations differ in the setting of the \(field) field for member \(host); "
                            + "to make this change, remove then re-add the member")
                }
            }
        }
        guard set == .config else { return }
        if new.entries.contains(where: \.settings.arbiterOnly) {
            throw .newReplicaSetConfigurationIncompatible(
                "Arbiters are not allowed in replica set configurations being used for config servers")
        }
    }

    /// The `_id`s of the members that get or lose a vote.
    private static func changedVoters(_ new: ConfigurationDocument, over old: SetConfiguration) -> Set<Int> {
        let before = Set(old.entries.filter { $0.settings.votes > 0 }.map(\.id))
        let after = Set(new.entries.filter { $0.settings.votes > 0 }.map(\.id))
        return before.symmetricDifference(after)
    }

    /// Allows at most one voter to be added or removed. New data-bearing members do not count: a server lets each of
    /// them vote only after its initial sync.
    private func checkVoters(_ new: ConfigurationDocument, over old: SetConfiguration) throws(CommandError) {
        let added = new.entries.filter { entry in
            !entry.settings.arbiterOnly && !old.entries.contains { $0.id == entry.id }
        }
        let changed = Self.changedVoters(new, over: old).subtracting(added.map(\.id))
        guard changed.count <= 1 else {
            throw .newReplicaSetConfigurationIncompatible(
                "Non force replica set reconfig can only add or remove at most 1 voting member.")
        }
    }

    private func answers(_ other: Int, to member: Int, in set: SetRef) -> Bool {
        other == member || reaches(.member(set, member), .member(set, other))
    }

    /// A new data-bearing member need not answer, because it votes only after its initial sync.
    private func answers(
        _ entry: ConfigurationDocument.Entry, to member: Int, in set: SetRef
    ) -> Bool {
        let known = self[set].members.firstIndex { $0.host == entry.host }
        if let known, self[set, known].address == entry.address { return answers(known, to: member, in: set) }
        guard entry.settings.arbiterOnly || self[set].configuration.entries.contains(where: { $0.id == entry.id })
        else {
            return true
        }
        guard let index = place(.member(set, member)) else { return HostNames.resolves(entry.host) }
        return refusal(of: entry.address, by: index) == nil
    }

    /// A new configuration requires that a majority of its voters is reachable.
    private func requireQuorum(of voters: [(host: String, answers: Bool)]) throws(CommandError) {
        let silent = voters.filter { !$0.answers }.map(\.host)
        let answering = voters.filter(\.answers).map(\.host)
        guard answering.count < voters.count / 2 + 1 else { return }
        throw CommandError(
            .nodeNotFound,
            "Quorum check failed because not enough voting nodes responded; required "
                + "\(voters.count / 2 + 1) but only the following \(answering.count) voting nodes responded: "
                + answering.joined(separator: ", ") + "; the following nodes did not respond affirmatively: "
                + silent.map { "\($0) failed with Couldn't get a connection within the time limit" }
                .joined(separator: ", "))
    }
}

extension SetConfiguration.Version {
    /// As in the server's messages.
    var serverText: String { "{version: \(number), term: \(term)}" }
}
