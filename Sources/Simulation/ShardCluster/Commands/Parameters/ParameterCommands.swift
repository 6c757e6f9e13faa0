import BSON
import QueryLanguage
import SimKernel

/// Server parameters of one process, and cluster parameters.
extension CommandTable {
    static let parameterCommands: [CommandDefinition] = [
        CommandDefinition(
            "getParameter", scope: .admin, requires: .onCluster(["getParameter"]),
            traits: [.reportsState, .needsNoReplicaSet],
            help: "values of server parameters"
        ) { try $0.parameters($1) },
        CommandDefinition(
            "setParameter", scope: .admin, requires: .onCluster(["setParameter"]),
            help: "change a server parameter of this process"
        ) { try $0.setParameter($1) },
        CommandDefinition(
            "getClusterParameter", scope: .admin, requires: .onCluster(["getClusterParameter"]),
            traits: .reportsState, help: "values of cluster parameters"
        ) { try $0.clusterParameters($1) },
        CommandDefinition(
            "setClusterParameter", scope: .admin, requires: .onCluster(["setClusterParameter"]),
            traits: .changesCatalog,
            help: "change a cluster parameter"
        ) { try $0.setClusterParameter($1) },
    ]
}

extension Cluster {
    /// The parameters in a command: all fields that are not generic.
    private static func named(in request: CommandRequest) -> [(key: String, value: BSONValue)] {
        request.document.dropFirst().filter { !CommandArguments.isGeneric($0.key) }.map { ($0.key, $0.value) }
    }

    /// Nil for a name that a real process of this kind would not know either.
    ///
    /// - Throws: CommandNotSupported (115).
    private func known(_ name: String, at node: NodeAddress) throws(CommandError) -> ServerParameter? {
        guard let parameter = ServerParameter(rawValue: name) else {
            try UnavailableParameters.refuse(name)
            return nil
        }
        guard case .router = node, parameter.isSettable, !parameter.isAboutLogs else { return parameter }
        // A router has this parameter, but plans no queries.
        return parameter == .notablescan ? parameter : nil
    }

    /// - Throws: InvalidOptions (72), CommandNotSupported (115).
    fileprivate func parameters(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let options = request.target.document
        let all = request.target.string == "*" || options?["allParameters"]?.truthy == true
        let names = all ? ServerParameter.allCases.map(\.rawValue) : Self.named(in: request).map(\.key)
        let host = host(of: request.node)
        var found = BSONDocument()
        for name in names {
            guard let parameter = try known(name, at: request.node), found[name] == nil else { continue }
            let value = processes.value(of: parameter, at: host)
            guard options?["showDetails"]?.truthy == true else {
                found.append(name, value)
                continue
            }
            found.append(
                name,
                [
                    "value": value, "settableAtRuntime": .bool(parameter.isSettable),
                    "settableAtStartup": .bool(parameter != .featureCompatibilityVersion),
                ])
        }
        guard !found.isEmpty else { throw .invalidOptions("no option found to get") }
        return .reply(success(found), latency: CommandCosts.local)
    }

    /// Checks all parameters before it sets any, and returns the first one's old value.
    ///
    /// - Throws: InvalidOptions (72), IllegalOperation (20), BadValue (2), CommandNotSupported (115).
    fileprivate mutating func setParameter(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        var changes: [(parameter: ServerParameter, value: BSONValue)] = []
        for (name, value) in Self.named(in: request) {
            guard let parameter = try known(name, at: request.node) else {
                throw .invalidOptions(
                    "attempted to set unrecognized parameter [\(name)], use help:true to see options ")
            }
            guard parameter.isSettable else {
                throw .illegalOperation("not allowed to change [\(name)] at runtime")
            }
            changes.append((parameter, try parameter.accepted(value)))
        }
        guard let first = changes.first else {
            throw .invalidOptions("no option found to set, use help:true to see options ")
        }
        let host = host(of: request.node)
        let old = processes.value(of: first.parameter, at: host)
        for change in changes { processes.set(change.parameter, to: change.value, at: host) }
        if changes.contains(where: { $0.parameter == .autoMergerIntervalSecs }) { scheduleAutoMerge() }
        if changes.contains(where: { $0.parameter == .ttlMonitorSleepSecs }) { scheduleExpiry() }
        return .reply(success(["was": old]), latency: CommandCosts.local)
    }

    /// - Throws: NoSuchKey (4), TypeMismatch (14).
    fileprivate func clusterParameters(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let names: [String]
        switch request.target {
        case .string("*"): names = [DefaultMaxTime.name]
        case .string(let name): names = [name]
        case .array(let values): names = values.compactMap(\.string)
        default:
            throw .typeMismatch(
                "BSON field 'getClusterParameter.getClusterParameter' is the wrong type "
                    + "'\(request.target.typeName)', expected types '[string, array]'")
        }
        if let unknown = names.first(where: { $0 != DefaultMaxTime.name }) { throw .unknownParameter(unknown) }
        let all = names.map { _ in BSONValue.document(catalog.defaultMaxTime.document) }
        return .reply(success(["clusterParameters": .array(all)]), latency: CommandCosts.catalogRead)
    }

    /// - Throws: NoSuchKey (4), InvalidOptions (72), IllegalOperation (20), and the errors of the parameter's fields.
    fileprivate mutating func setClusterParameter(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        switch request.node {
        case .router: break
        default:
            guard !topology.sharded || running.independentSet != nil && !isShardServer(request.node) else {
                throw .illegalOperation("setClusterParameter command can only run on mongos in sharded clusters")
            }
        }
        let arguments = try CommandArguments(request, fields: [])
        let given = try arguments.require(arguments.document(request.name), request.name)
        guard given.count == 1, let (name, value) = given.first else {
            throw .invalidOptions("setClusterParameter only supports setting exactly one parameter")
        }
        guard name == DefaultMaxTime.name else { throw .unknownParameter(name) }
        guard let fields = value.document else {
            throw .typeMismatch(
                "BSON field 'setClusterParameter.\(name)' is the wrong type '\(value.typeName)', expected type 'object'"
            )
        }
        catalog.defaultMaxTime = try DefaultMaxTime(fields, at: clock.latest)
        return .reply(success(), latency: CommandCosts.metadata)
    }
}

extension CommandError {
    fileprivate static func unknownParameter(_ name: String) -> CommandError {
        do throws(CommandError) { try UnavailableParameters.refuse(name) } catch { return error }
        return CommandError(.noSuchKey, "Unknown server parameter: \(name)")
    }
}
