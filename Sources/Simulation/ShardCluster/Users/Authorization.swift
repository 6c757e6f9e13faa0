import BSON
import QueryLanguage

extension Cluster {
    /// Checks the sender's privileges, if the node has access control.
    ///
    /// - Throws: Unauthorized (13).
    func authorize(_ request: CommandRequest) throws(CommandError) {
        guard requiresLogin(request.node), request.client != .trusted else { return }
        var request = request
        if request.name == "explain", let inner = request.target.document, let name = inner.firstKey {
            request = CommandRequest(
                calledAs: name, document: inner, database: request.database, node: request.node, client: request.client)
        }
        if request.definition?.target == .operations {
            for write in writes(in: request) { try authorize(write) }
            return
        }
        // Explaining an unknown command fails later, with its own error.
        let privilege = request.definition?.privilege ?? .login
        if privilege == .anybody { return }
        let names = clients.users(of: request.client).filter { users.user($0) != nil }
        guard !names.isEmpty else {
            if users.users.isEmpty, isLocalhostException(request) { return }
            throw .unauthorized("Command \(request.calledAs) requires authentication")
        }
        let privileges = privileges(of: request.client)
        for (action, resource) in requirements(ofReport: request) ?? requirements(privilege, request) {
            let usable = resource.isInConfigOrLocal ? privileges.filter { $0.resource != .allDatabases } : privileges
            guard usable.contains(where: { $0.allows(action, on: resource) }) else {
                if isOwnUsersInfo(request, names) { continue }
                throw .unauthorized(
                    "not authorized on \(request.database) to execute command "
                        + ExtendedJSON.relaxed(.document(request.document)))
            }
        }
        try authorizeDirectAccess(request, privilege, privileges)
    }

    /// Whether a client's users have an action on the cluster.
    func holds(_ action: String, _ client: ClientID) -> Bool {
        privileges(of: client).contains { $0.allows(action, on: .cluster) }
    }

    /// The roles of a client's users, without inherited ones.
    func roles(of client: ClientID) -> [AccountName] {
        clients.users(of: client).flatMap { users.user($0)?.roles ?? [] }
    }

    func privileges(of client: ClientID) -> [Privilege] { users.privileges(of: roles(of: client)) }

    /// The value of `$$USER_ROLES`, which includes inherited roles.
    func userRoles(of client: ClientID) -> [BSONValue] {
        users.closure(of: roles(of: client)).map {
            ["_id": .string("\($0.database).\($0.name)"), "role": .string($0.name), "db": .string($0.database)]
        }
    }

    /// The localhost exception: on admin, some commands need no login while no user exists.
    private func isLocalhostException(_ request: CommandRequest) -> Bool {
        guard request.traits.contains(.allowedBeforeFirstUser), request.database == "admin" else { return false }
        guard servers.isInUse, let process = server(at: request.node) else { return true }
        return servers.processes[process].line.hasLocalhostException && !seat.remoteProcesses.contains(process)
    }

    /// Whether the command is a usersInfo for the client's own user, which needs no privilege.
    private func isOwnUsersInfo(_ request: CommandRequest, _ names: [AccountName]) -> Bool {
        request.name == "usersInfo"
            && names.contains { $0.name == request.target.string && $0.database == request.database }
    }

    private func requirements(_ privilege: RequiredPrivilege, _ request: CommandRequest) -> [(String, Resource)] {
        let database = request.database
        switch privilege {
        case .anybody, .login: return []
        case .onCollection(let actions):
            if let watched = Self.watchedResource(request) { return [("find", watched), ("changeStream", watched)] }
            let own = Resource.collection(database: database, name: request.target.string ?? "")
            return (actions + Self.furtherActions(request)).map { ($0, own) } + outputs(request)
        case .onDatabase(let actions): return actions.map { ($0, .collection(database: database, name: "")) }
        case .onNamespace(let actions):
            let parts = (request.target.string ?? "").split(separator: ".", maxSplits: 1).map(String.init)
            let named = Resource.collection(database: parts.first ?? "", name: parts.count > 1 ? parts[1] : "")
            return actions.map { ($0, named) }
        case .onCluster(let actions): return actions.map { ($0, .cluster) }
        case .onConfig(let name, let actions):
            return actions.map { ($0, .collection(database: "config", name: name)) }
        }
    }

    /// What a change stream reads; nil for other commands.
    private static func watchedResource(_ request: CommandRequest) -> Resource? {
        guard request.name == "aggregate",
            let options = request.document["pipeline"]?.array?.first?.document?[ChangeStreamOptions.stage]
        else { return nil }
        let isForCluster = options.document?["allChangesForCluster"]?.truthy == true
        return .collection(database: isForCluster ? "" : request.database, name: request.target.string ?? "")
    }

    /// Actions that depend on a command's options, such as upsert.
    private static func furtherActions(_ request: CommandRequest) -> [String] {
        switch request.name {
        case "update":
            let upserts = request.document["updates"]?.array?.contains { $0.document?["upsert"]?.truthy == true }
            return upserts == true ? ["insert"] : []
        case "findAndModify":
            return (request.document["remove"]?.truthy == true ? ["remove"] : [])
                + (request.document["upsert"]?.truthy == true ? ["insert"] : [])
        default: return []
        }
    }

    /// Actions on other collections that a pipeline's stages read or write.
    func outputs(_ request: CommandRequest) -> [(String, Resource)] {
        guard request.name == "aggregate" else { return [] }
        var requirements: [(String, Resource)] = []
        var pending: [BSONValue] = request.document["pipeline"]?.array ?? []
        while let stage = pending.popLast() {
            guard let (name, value) = stage.document?.first else { continue }
            switch name {
            case "$out", "$merge":
                let target = name == "$merge" ? value.document?["into"] ?? value : value
                let collection = target.string ?? target.document?["coll"]?.string ?? ""
                let resource = Resource.collection(
                    database: target.document?["db"]?.string ?? request.database, name: collection)
                requirements += [("insert", resource), (name == "$out" ? "remove" : "update", resource)]
            case "$lookup", "$graphLookup", "$unionWith":
                let from = value.string ?? value.document?["from"]?.string ?? value.document?["coll"]?.string
                if let from { requirements.append(("find", .collection(database: request.database, name: from))) }
                pending += value.document?["pipeline"]?.array ?? []
            case "$facet": pending += (value.document ?? [:]).flatMap { $0.value.array ?? [] }
            default: break
            }
        }
        return requirements
    }

    /// With several shards, only a user with `issueDirectShardOperations` may reach data without a router.
    ///
    /// - Throws: Unauthorized (13).
    func authorizeDirectAccess(
        _ request: CommandRequest, _ required: RequiredPrivilege, _ privileges: [Privilege]
    ) throws(CommandError) {
        switch request.node {
        case .primary(let shard), .member(let shard, _):
            guard activeShards.count > 1, activeShards.contains(shard) else { return }
        default: return
        }
        let isInternal = ["admin", "config", "local"].contains(request.database)
        let reachesData =
            switch required {
            case .onCollection: !isInternal
            case .onDatabase(let actions): !isInternal && actions.contains(where: BuiltInRoles.dataActions.contains)
            default: request.name == "listDatabases"
            }
        guard reachesData, !privileges.contains(where: { $0.allows("issueDirectShardOperations", on: .cluster) })
        else { return }
        let namespace = request.database + (request.target.string.map { "." + $0 } ?? "")
        throw .unauthorized(
            "You are connecting to a sharded cluster improperly by connecting directly to a shard. Please connect to "
                + "the cluster via a router (mongos). Command: \(request.calledAs), Namespace: \(namespace)")
    }
}

/// Queries about users for the platform.
extension Cluster {
    /// Whether a user exists, in any database for "name" or in one for "name@database".
    package func hasUser(named name: String) -> Bool { users.users.contains { Self.isNamed(name, $0) } }

    /// Whether a user's roles allow an action on the cluster.
    package func allows(_ action: String, user name: String) -> Bool {
        users.users.contains { user in
            Self.isNamed(name, user) && users.privileges(of: user.roles).contains { $0.allows(action, on: .cluster) }
        }
    }

    private static func isNamed(_ name: String, _ user: UserAccount) -> Bool {
        user.name.name == name || user.name.text == name
    }
}
