import BSON
import QueryLanguage

extension Cluster {
    /// With several shards, only a user with `issueDirectShardOperations` may reach data without a router.
    ///
    /// - Throws: Unauthorized (13).
    func authorizeDirectAccess(
        _ request: CommandRequest, _ required: RequiredPrivilege, _ privileges: [Privilege]
    ) throws(CommandError) {
        switch request.node {
        case .primary(let shard), .member(let shard, _):
            guard rules.restrictsDirectShardOperations, activeShards.count > 1, activeShards.contains(shard) else {
                return
            }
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
