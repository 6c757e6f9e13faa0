import BSON
import ShellSyntax
import Signatures

extension Machine {
    /// The options of the running method's connection.
    var connectionOptions: ConnectionOptions { options(of: connection) }

    /// The options from the connection string, with any later changes made by setters.
    func options(of link: Connection) -> ConnectionOptions {
        guard !state.client.settings.isEmpty, var options = state.client.settings[link.identity] else {
            return link.options
        }
        // A session may have disabled retryable writes.
        if !link.options.retriesWrites { options.retriesWrites = false }
        return options
    }

    fileprivate mutating func changeOptions(_ change: (inout ConnectionOptions) -> Void) -> Value {
        var options: ConnectionOptions = connectionOptions
        change(&options)
        state.client.settings[connection.identity] = options
        return .undefined
    }

    mutating func setReadPreference(_ mode: String, tags: BSONValue? = nil, at span: SourceSpan) throws(Interruption) {
        let modes: [String] = ["primary", "primaryPreferred", "secondary", "secondaryPreferred", "nearest"]
        guard modes.contains(mode) else {
            throw .error(
                ShellError(
                    "MongoInvalidArgumentError", "Invalid read preference mode \"\(mode)\".", at: span,
                    remedy: "Valid modes: \(modes.joined(separator: ", "))."))
        }
        var preference: BSONDocument = ["mode": .string(mode)]
        if let tags, tags.array?.isEmpty != true {
            guard mode != "primary" else {
                throw .error(
                    ShellError(
                        "MongoInvalidArgumentError", "Primary read preference cannot be combined with tags.", at: span))
            }
            preference.append("tags", tags)
        }
        _ = changeOptions { $0.readPreference = preference }
    }
}

private let setters: [Method] = [
    Method(
        "setReadPref", [.string("mode"), .array("tags").optional], .writes,
        "Sets the members that this connection reads from.", example: "db.getMongo().setReadPref(\"secondary\")"
    ) { machine, call in
        let tags: BSONValue? = call[1].isNullish ? .none : .some(try machine.bson(of: call[1], at: call.span))
        try machine.setReadPreference(machine.string(call[0]), tags: tags, at: call.span)
        return .undefined
    },
    Method(
        "setReadConcern", [.string("level")], .writes, "Sets the read concern of this connection.",
        example: "db.getMongo().setReadConcern(\"majority\")"
    ) { machine, call in
        let level = machine.string(call[0])
        return machine.changeOptions { $0.readConcern = ["level": .string(level)] }
    },
    Method(
        "setWriteConcern", [.any("w"), .number("wtimeoutMS").optional, .boolean("journal").optional], .writes,
        "Sets the write concern of this connection, from its parts or from a document.",
        example: "db.getMongo().setWriteConcern(\"majority\", 5000)"
    ) { machine, call in
        let first = try machine.bson(of: call[0], at: call.span)
        var concern = ConnectionOptions.withServerNames(first.document ?? ["w": first])
        if !call[1].isNullish { concern["wtimeout"] = try machine.bson(of: call[1], at: call.span) }
        if !call[2].isNullish { concern["j"] = .bool(isTruthy(call[2])) }
        return machine.changeOptions { $0.writeConcern = concern.isEmpty ? nil : concern }
    },
]

private func getter(
    _ name: String, _ summary: String, _ read: @escaping @Sendable (ConnectionOptions) -> BSONValue?
) -> Method {
    Method(name, [], .reads, summary, example: "db.getMongo().\(name)()") { machine, _ in
        read(machine.connectionOptions).map { machine.value(of: $0) } ?? .undefined
    }
}

/// The read preference and the concerns of a connection.
let connectionSettings: [Method] =
    setters + [
        getter("getReadPref", "The read preference.") { .document($0.readPreference ?? ["mode": "primary"]) },
        getter("getReadPrefMode", "The mode of the read preference.") { $0.readPreference?["mode"] ?? "primary" },
        getter("getReadPrefTagSet", "The tags of the read preference, if it has any.") { $0.readPreference?["tags"] },
        getter("getReadConcern", "The level of the read concern, if one is set.") { $0.readConcern?["level"] },
        getter("getWriteConcern", "The write concern, if one is set.") { $0.writeConcern.map(BSONValue.document) },
    ]

/// `rs`, `db` and a connection each have this method.
func secondaryOk(_ name: String, of owner: String) -> Method {
    Method(
        name, [], .computes, "Changes the read preference from primary to primaryPreferred (deprecated: setReadPref).",
        example: "\(owner).\(name)()"
    ) { machine, call in
        let warning =
            "DeprecationWarning: .setSecondaryOk() is deprecated. Use .setReadPref(\"primaryPreferred\") instead"
        let mode: String = machine.connectionOptions.readPreference?["mode"]?.string ?? "primary"
        guard mode == "primary" else { return .string(warning) }
        try machine.setReadPreference("primaryPreferred", at: call.span)
        return .string(warning + "\nSetting read preference from \"primary\" to \"primaryPreferred\"")
    }
}

extension ConnectionOptions {
    /// Renames the fields of a write concern that drivers name differently.
    static func withServerNames(_ concern: BSONDocument) -> BSONDocument {
        let names = ["wtimeoutMS": "wtimeout", "journal": "j"]
        guard concern.keys.contains(where: { names[$0] != nil }) else { return concern }
        var renamed = BSONDocument()
        for (name, value) in concern { renamed[names[name] ?? name] = value }
        return renamed
    }
}
