import BSON
import QueryLanguage

/// The command `profile` and the collection `system.profile`.
extension Cluster {
    static let profileCollection: String = "system.profile"

    /// Replies with the previous settings. A member keeps its level unless the new one is 0, 1 or 2.
    mutating func profile(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["slowms", "sampleRate", "filter"])
        let number = try arguments.require(try arguments.integer("profile"), "profile")
        if request.isOnRouter, !(-1...0).contains(number) {
            throw .badValue(
                "Profiling is not permitted on mongoS: the 'profile' field should be 0 to change 'slowms', "
                    + "'sampleRate', or 'filter' settings for logging, or -1 to view current values")
        }
        let host = host(of: request.node)
        let old = logs[settingsOf: host]
        var new = try old.applying(arguments)
        if let level = ProfilerSettings.Level(rawValue: Int(number)), level != old.level(of: request.database) {
            _ = try Namespace(checking: request.database, Self.profileCollection)
            new.levels[request.database] = level
        }
        guard new.levels.count <= ProfilerSettings.maxDatabases else {
            throw .unavailable("Profiling more than \(ProfilerSettings.maxDatabases) databases")
        }
        logs[settingsOf: host] = new
        let reply: BSONDocument = [
            "was": .integer(old.level(of: request.database).rawValue), "slowms": .int32(old.slowMs),
            "sampleRate": .double(old.sampleRate),
        ]
        return .reply(success(reply), latency: CommandCosts.local)
    }

    func isProfile(_ name: Namespace) -> Bool { name.collection == Self.profileCollection }

    func profileDocuments(of database: String, at node: NodeAddress) -> [BSONDocument] {
        let operations = logs.profiles[profileHost(of: database, at: node)]?.operations ?? []
        return operations.filter { $0.namespace.database == database }.map(\.profileDocument)
    }

    /// Its entry in listCollections; nil if it does not exist.
    func profileInfo(of database: String, at node: NodeAddress) -> BSONDocument? {
        guard logs[settingsOf: profileHost(of: database, at: node)].levels[database] != nil else { return nil }
        return [
            "name": .string(Self.profileCollection), "type": "collection",
            "options": ["capped": true, "max": .integer(OperationRing.capacity)], "info": ["readOnly": false],
        ]
    }

    mutating func dropProfile(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let host = profileHost(of: request.database, at: request.node)
        guard logs[settingsOf: host].level(of: request.database) == .off else {
            throw .illegalOperation("turn off profiling before dropping system.profile collection")
        }
        logs.dropProfile(of: request.database, at: host)
        return .reply(success(), latency: CommandCosts.local)
    }

    /// A router asks the database's primary shard, as for any unsharded collection.
    private func profileHost(of database: String, at node: NodeAddress) -> String {
        guard case .router = node, let shard = catalog.database(database)?.primary else { return host(of: node) }
        return host(of: .primary(shard))
    }
}

extension ProfilerSettings {
    fileprivate func applying(_ arguments: CommandArguments) throws(CommandError) -> ProfilerSettings {
        if let filter = arguments["filter"], filter.string != "unset" { throw .unavailable("profile with filter") }
        var settings = self
        if let slowMs = try arguments.integer("slowms") { settings.slowMs = Int32(clamping: slowMs) }
        if try arguments.integer("sampleRate") != nil, let rate = arguments["sampleRate"]?.double {
            guard (0...1).contains(rate) else { throw .badValue("'sampleRate' must be between 0.0 and 1.0 inclusive") }
            settings.sampleRate = rate
        }
        return settings
    }
}
