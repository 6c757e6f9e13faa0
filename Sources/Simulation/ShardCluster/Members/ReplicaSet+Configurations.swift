extension ReplicaSet {
    package var configuration: SetConfiguration { configurations[configurations.count - 1] }

    package var configVersion: Int { configuration.version.number }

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

    /// Puts a configuration into effect at a member. `settings` and `isConfigured` of all members follow the newest one.
    mutating func install(_ configuration: SetConfiguration, at member: Int) {
        members[member].installed = configuration.version
        guard !configurations.contains(where: { $0.version == configuration.version }) else { return }
        configurations.append(configuration)
        for index in members.indices {
            let entry = configuration.entry(of: index)
            members[index].isConfigured = entry != nil
            if let entry {
                members[index].id = entry.id
                members[index].settings = entry.settings
            }
        }
    }

    /// A new primary writes the configuration again with its term.
    mutating func takeTerm(_ term: Int64, at member: Int) {
        var configuration = configuration(of: member)
        configuration.version.term = term
        install(configuration, at: member)
    }

    /// Drops all configurations except the newest and those that a member still uses.
    mutating func forgetOldConfigurations() {
        let newest = configuration
        configurations.removeAll { old in old != newest && !members.contains { $0.installed == old.version } }
    }
}
