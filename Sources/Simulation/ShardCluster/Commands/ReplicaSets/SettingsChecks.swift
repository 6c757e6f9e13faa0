import BSON
import QueryLanguage

extension ConfigurationDocument {
    /// - Throws: InvalidReplicaSetConfig (93).
    func checkSettings(_ given: ConfigurationReader) throws(CommandError) {
        _ = try given.objectID("replicaSetId")
        for name in ["catchUpTimeoutMillis", "catchUpTakeoverDelayMillis"] {
            guard let value = try given.integer(name), value < -1 else { continue }
            throw .invalidReplicaSetConfig("BSON field '\(name)' value must be >= -1, actual value '\(value)'")
        }
        for (mode, value) in settings.getLastErrorModes { try check(mode: "getLastErrorModes.\(mode)", value) }
        let defaults = ConfigurationReader("WriteConcernOptions", try given.document("getLastErrorDefaults") ?? [:])
        try defaults.refuseOthers(than: ["w", "j", "wtimeout"])
        if defaults.document["w"]?.double == 0 {
            throw .invalidReplicaSetConfig("Default write concern mode must wait for at least 1 member")
        }
    }

    /// A mode may need more values of a tag than the members have, but some member must have the tag.
    private func check(mode path: String, _ value: BSONValue) throws(CommandError) {
        guard let counts = value.document else {
            throw .invalidReplicaSetConfig("Expected \(path) to be an Object, not \(value.typeName)")
        }
        for (tag, count) in counts {
            guard let number = count.double else {
                throw .invalidReplicaSetConfig("Expected \(path).\(tag) to be a number, not \(count.typeName)")
            }
            guard number >= 1 else {
                throw .invalidReplicaSetConfig(
                    "Value of \(path).\(tag) must be positive, but found \(count.serverText)")
            }
            guard entries.contains(where: { $0.settings.tags[tag] != nil }) else {
                throw .invalidReplicaSetConfig("No replica set tag key \(tag) in config")
            }
        }
    }
}

extension Cluster {
    /// Refuses the options of a valid configuration that would have no effect.
    ///
    /// - Throws: 5624102 for a default write concern, CommandNotSupported (115) for horizons.
    func refuseIgnoredOptions(of configuration: BSONDocument, action: String) throws(CommandError) {
        for (name, value) in configuration["settings"]?.document?["getLastErrorDefaults"]?.document ?? [:] {
            if name == "w" && value.double == 1 || name == "wtimeout" && !value.truthy { continue }
            throw .location(
                5_624_102,
                "Failed to \(action): Replica set config contains customized "
                    + "getLastErrorDefaults, which has been deprecated and is now ignored. Use setDefaultRWConcern "
                    + "instead to set a cluster-wide default writeConcern.")
        }
        for member in configuration["members"]?.array ?? [] where member.document?["horizons"] != nil {
            throw .unavailable("The option horizons")
        }
    }
}
