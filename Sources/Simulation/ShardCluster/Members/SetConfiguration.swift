package import BSON

/// A replica set's configuration, as replSetGetConfig shows it.
package struct SetConfiguration: Sendable, Hashable {
    /// Ordered by term, then by number.
    package struct Version: Sendable, Hashable, Comparable {
        /// -1 after a forced reconfiguration, which is compared by number only.
        package var term: Int64
        package var number: Int

        package static func < (a: Self, b: Self) -> Bool {
            a.term < 0 || b.term < 0 || a.term == b.term ? a.number < b.number : a.term < b.term
        }
    }

    /// An entry of `members`.
    package struct Entry: Sendable, Hashable {
        /// Index in `ReplicaSet.members`.
        package let member: Int
        /// `_id`.
        package let id: Int
        package var settings: MemberSettings
    }

    package var version: Version
    package var entries: [Entry]
    package var settings = SetSettings()
    /// If false, majority writes are acknowledged before they are in the journals.
    package var writeConcernMajorityJournalDefault = true

    package func entry(of member: Int) -> Entry? { entries.first { $0.member == member } }

    package func votes(of member: Int) -> Int { place(of: member).map { entries[$0].settings.votes } ?? 0 }

    package func priority(of member: Int) -> Double { place(of: member).map { entries[$0].settings.priority } ?? 0 }

    private func place(of member: Int) -> Int? { entries.indices.first { entries[$0].member == member } }

    package var voters: [Int] {
        var voters: [Int] = []
        voters.reserveCapacity(entries.count)
        for place in entries.indices where entries[place].settings.votes > 0 { voters.append(entries[place].member) }
        return voters
    }

    /// The number of votes that wins an election.
    package var majority: Int { entries.indices.count { entries[$0].settings.votes > 0 } / 2 + 1 }
}

/// `settings` of a configuration.
package struct SetSettings: Sendable, Hashable {
    package var chainingAllowed = true
    package var heartbeatIntervalMillis: Int64 = 2_000
    package var heartbeatTimeoutSecs: Int64 = 10
    package var electionTimeoutMillis: Int64 = 10_000
    /// -1 for no limit.
    package var catchUpTimeoutMillis: Int64 = -1
    package var catchUpTakeoverDelayMillis: Int64 = 30_000
    /// Custom write concerns by name, for example `{multiRegion: {region: 2}}`.
    package var getLastErrorModes: BSONDocument = [:]
}

extension ReplicaSet {
    package var configuration: SetConfiguration { configurations[configurations.count - 1] }

    package var configVersion: Int { configuration.version.number }

    /// Whether a reconfiguration was forced lately, or data files were removed.
    /// As the server's manual warns, Raft's guarantees then do not hold.
    var wasForced: Bool { hasLostData || configurations.contains { $0.version.term < 0 } }

    /// The configuration that a member uses.
    package func configuration(of member: Int) -> SetConfiguration {
        place(of: members[member].installed).map { configurations[$0] } ?? configuration
    }

    /// The settings of the configuration that a member uses.
    func settings(of member: Int) -> SetSettings {
        place(of: members[member].installed).map { configurations[$0].settings } ?? configuration.settings
    }

    /// A member's own priority in the configuration that it uses.
    func priority(of member: Int) -> Double {
        place(of: members[member].installed).map { configurations[$0].priority(of: member) }
            ?? configuration.priority(of: member)
    }

    /// Whether a member is the only one in its configuration.
    func isAlone(_ member: Int) -> Bool {
        let configuration = configuration(of: member)
        return configuration.entries.count == 1 && configuration.entries[0].member == member
    }

    private func place(of version: SetConfiguration.Version) -> Int? {
        for place in configurations.indices.reversed() where configurations[place].version == version { return place }
        return nil
    }
}
