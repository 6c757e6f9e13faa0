import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import Signatures

private let projectName = Parameter.string("project")
private let name = Parameter.string("name")
/// A name, or a document with it.
private let owningProject = Parameter.of(.stringOrDocument, "project")

extension Platform {
    package static let atlasNamespace = PlatformNamespace(
        "atlas", "The cloud database service", organisation + access + clusters)

    private static let organisation: [PlatformMethod] = [
        .writes(
            "createOrganization", .system, [.options([nameOption])], "Creates an organization.", #"{ name: "acme" }"#
        ) { platform, call, _ in
            .document(try platform.atlas.createOrganization(try call.options(0).required("name")).document)
        },
        .reads("organizations", [], "Lists the organizations.") { platform, _, _ in
            .array(platform.atlas.organizations.map { .document($0.document) })
        },
        .writes(
            "createProject", .system,
            [.options([nameOption, MethodOption("org", .text, "Its organization; needed if there are several.")])],
            "Creates a project.", #"{ name: "proof" }"#
        ) { platform, call, _ in
            let options = try call.options(0)
            return .document(
                try platform.atlas.createProject(
                    try options.required("name"), organization: try options.string("org")
                ).document)
        },
        .reads("projects", [], "Lists the projects.") { platform, _, _ in
            .array(platform.atlas.projects.map { .document($0.document) })
        },
    ]

    private static let access: [PlatformMethod] = [
        .writes(
            "createApiKey", .system, [.options(APIKey.options)],
            "Creates an API key; its private key is shown only once.",
            #"{ project: "proof", description: "ci", roles: ["GROUP_OWNER"] }"#
        ) { platform, call, _ in try platform.createAPIKey(call) },
        .reads("apiKeys", [projectName], "Lists a project's API keys.", #""proof""#) { platform, call, _ in
            .array(try platform.project(call).apiKeys.map { .document($0.document(showing: false)) })
        },
        .writes(
            "deleteApiKey", .system, [owningProject, .string("key")], "Deletes an API key.", #""proof", publicKey"#
        ) { platform, call, _ in try platform.deleteAPIKey(call)
        },
        .writes(
            "createDatabaseUser", .system, [.options(DatabaseUser.options)], "Creates a database user.",
            #"{ project: "proof", username: "main_user", password: "long-secret", roles: [{ role: "readWriteAnyDatabase", db: "admin" }] }"#
        ) { platform, call, _ in try platform.createDatabaseUser(call) },
        .reads("databaseUsers", [projectName], "Lists a project's database users.", #""proof""#) {
            platform, call, _ in
            .array(try platform.project(call).users.map { .document($0.document) })
        },
        .writes(
            "deleteDatabaseUser", .system, [owningProject, .string("user")], "Deletes a database user.",
            #""proof", "main_user""#
        ) { platform, call, _ in try platform.deleteDatabaseUser(call) },
        .writes(
            "addAccessListEntry", .system, [.options(AccessListEntry.options)], "Lets an address connect.",
            #"{ project: "proof", ipAddress: "203.0.113.7", comment: "load host" }"#
        ) { platform, call, _ in try platform.addAccessListEntry(call) },
        .reads("accessList", [projectName], "Lists the addresses that may connect.", #""proof""#) {
            platform, call, _ in
            .array(try platform.project(call).accessList.map { .document($0.document) })
        },
        .writes(
            "deleteAccessListEntry", .system, [owningProject, .string("address")], "Removes an address from the list.",
            #""proof", "203.0.113.7""#
        ) { platform, call, _ in try platform.deleteAccessListEntry(call) },
    ]

    private static let clusters: [PlatformMethod] = [
        .writes(
            "createCluster", .system, [.options(ClusterRequest.options)], "Creates a cluster; that takes minutes.",
            #"{ project: "proof", name: "shard-test", instanceSize: "M40", numShards: 2 }"#
        ) { platform, call, _ in try platform.createCluster(call) },
        .reads("cluster", [projectName, name], "Returns a cluster with its stateName.", #""proof", "shard-test""#) {
            platform, call, _ in
            let found = try platform.clusters(call)
            let wanted = try call.string(1, "the cluster's name")
            return found.first { $0.name == wanted }.map { .document($0.document) } ?? .null
        },
        .reads("clusters", [projectName], "Lists a project's clusters.", #""proof""#) { platform, call, _ in
            .array(try platform.clusters(call).map { .document($0.document) })
        },
        .writes(
            "updateCluster", .system, [projectName, name, .options(ClusterRequest.changeable, "changes")],
            "Changes a cluster, such as its number of shards.", #""proof", "shard-test", { numShards: 3 }"#
        ) { platform, call, cluster in try platform.updateCluster(call, cluster: &cluster) },
        .writes(
            "deleteCluster", .system, [projectName, name], "Deletes a cluster with its data.", #""proof", "shard-test""#
        ) { platform, call, _ in try platform.deleteCluster(call)
        },
    ]

    private static let nameOption = MethodOption("name", .text, "Its name.")
}

extension Platform {
    func projectIndex(_ arguments: Arguments) throws(CommandError) -> Int {
        try atlas.project(try arguments.named(0, "project"))
    }

    func project(_ arguments: Arguments) throws(CommandError) -> Project {
        atlas.projects[try projectIndex(arguments)]
    }
}
