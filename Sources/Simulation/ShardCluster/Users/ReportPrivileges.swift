import BSON
import QueryLanguage

/// Privileges for lists and statistics, which depend on what a command asks for.
extension Cluster {
    /// The privileges to which a list is limited; nil if the client needs none.
    func listFilter(of request: CommandRequest) -> [Privilege]? {
        guard requiresLogin(request.node), request.client != .trusted else { return nil }
        return privileges(of: request.client)
    }

    /// Replaces the requirements of the command's definition; nil where those apply.
    func requirements(ofReport request: CommandRequest) -> [(String, Resource)]? {
        let options = request.document
        switch request.name {
        case "listDatabases": return options["authorizedDatabases"]?.truthy == false ? nil : []
        case "listCollections":
            guard options["nameOnly"]?.bool == true, options["authorizedCollections"]?.bool == true else { return nil }
            return privileges(of: request.client).contains { $0.resource.overlaps(database: request.database) }
                ? [] : nil
        case "currentOp": return options["$ownOps"]?.truthy == true && !request.isOnRouter ? [] : nil
        case "aggregate": return Self.requirements(ofSourceStageIn: request).map { $0 + outputs(request) }
        case "profile":
            let profile = Resource.collection(database: request.database, name: Self.profileCollection)
            let onlyReads = request.target.int64 == -1 && !options.contains("slowms") && !options.contains("sampleRate")
            return onlyReads && privileges(of: request.client).contains { $0.allows("find", on: profile) } ? [] : nil
        case "usersInfo":
            return Self.requirements("viewUser", request, field: "user", own: clients.users(of: request.client))
        case "rolesInfo":
            let own = users.closure(of: roles(of: request.client))
            return Self.requirements("viewRole", request, field: "role", own: own)
        default: return nil
        }
    }

    /// Nil for a pipeline that reads its collection.
    private static func requirements(ofSourceStageIn request: CommandRequest) -> [(String, Resource)]? {
        guard let stages = request.document["pipeline"]?.array, let (name, operand) = stages.first?.document?.first
        else { return nil }
        let collection = Resource.collection(database: request.database, name: request.target.string ?? "")
        let isForAllUsers = operand.document?["allUsers"]?.truthy == true
        switch SourceStage(rawValue: name) {
        case .collectionStatistics?: return [("collStats", collection)]
        case .indexStatistics?: return [("indexStats", collection)]
        case .dataDistribution?: return [("shardedDataDistribution", .cluster)]
        case .sampledQueries?: return [("listSampledQueries", .cluster)]
        case .localSessions?: return isForAllUsers ? [("listSessions", .cluster)] : []
        case .currentOperations?:
            let asksShards = request.isOnRouter && operand.document?["localOps"]?.truthy != true
            return isForAllUsers || asksShards ? [("inprog", .cluster)] : []
        default: return request.target.string == nil && Pipeline.startsWithDocuments(stages) ? [] : nil
        }
    }

    /// The action on the database of each user or role that the first field names, except for the client's `own`.
    private static func requirements(
        _ action: String, _ request: CommandRequest, field: String, own: [AccountName]
    ) -> [(String, Resource)] {
        (request.target.array ?? [request.target]).compactMap { target -> (String, Resource)? in
            if target.document?["forAllDBs"]?.truthy == true { return (action, .cluster) }
            let database = target.document?["db"]?.string ?? request.database
            let name = target.string ?? target.document?[field]?.string
            if let name, own.contains(AccountName(name, database)) { return nil }
            return (action, .collection(database: database, name: ""))
        }
    }
}
