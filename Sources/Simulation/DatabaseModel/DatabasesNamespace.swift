import BSON
package import PlatformCore
import QueryLanguage
import Signatures
import SimKernel

private let database = Parameter.string("database")
private let member = Parameter.string("member")

extension DatabaseRegistry {
    package static let namespace = SubsystemNamespace<Self>(
        "databases", "A primary with replicas, as PostgreSQL or Redis has them, behind a balancer",
        roundsFigures: true, setupMethods + statusMethods + faultMethods)

    private static let setupMethods: [SubsystemMethod<Self>] = [
        .writes(
            "create", .starts(.data, "the database"), [.options(DatabaseSettings.fixed + DatabaseSettings.changeable)],
            "Creates a primary and its replicas behind a balancer.",
            #"{ name: "orders", engine: "postgres", replicas: 2 }"#
        ) { databases, call in try databases.createDatabase(call) },
        .writes("remove", .changes(.data, "the database"), [database], "Removes a database.", #""orders""#) {
            databases, call in
            databases.all.remove(at: try databases.databaseIndex(call))
            return ["ok": 1]
        },
        changing(
            "configure", .byOption, [database, .options(DatabaseSettings.changeable)],
            "Changes settings of a running database.",
            #""orders", { synchronous: 'ANY 1 ("orders-2")' }"#
        ) { databases, index, call in
            try databases.configureDatabase(index, try call.options(1))
        },
        changing(
            "load", .starts(.load, "the load"), [database, .options(DatabaseLoad.options, "rates")],
            "Sets how much clients read and write.",
            #""orders", { reads: 400, writes: 50 }"#
        ) { databases, index, call in try databases.loadDatabase(index, call) },
        changing(
            "scale", .system, [database, .number("replicas")], "Sets the number of replicas, from 1 to 3.",
            #""orders", 3"#
        ) { databases, index, call in try databases.scaleDatabase(index, call) },
        .writes(
            "hosts", .byOption, [.options(DatabaseRegistry.hostOptions, "capacity").optional],
            "Sets or shows the hosts' total capacity for all members.", "{ cpus: 8, memoryGB: 16 }"
        ) { databases, call in try databases.databaseHosts(call) },
        .writes(
            "write", .system, [database, .string("key"), .string("value"), member.optional],
            "Writes a key through the balancer, or directly to a member.", #""orders", "cart", "milk""#
        ) { databases, call in
            let index = try databases.databaseIndex(call)
            return .document(
                try databases.all[index].write(
                    try call.string(1, "a key"), try call.string(2, "a value"),
                    at: try call.optionalString(3, "the member's name"), databases.now))
        },
        changing(
            "sentinels", .starts(.fault, "a fault"), [database, .number("running")],
            "Sets how many of Redis's Sentinels run.", #""sessions", 2"#
        ) { databases, index, call in try databases.setSentinels(index, call) },
    ]

    private static let statusMethods: [SubsystemMethod<Self>] = [
        .reads("list", [], "Lists all databases.") { databases, _ in
            .array(databases.all.map { .document(databases.databaseStatus($0)) })
        },
        .reads("status", [database], "Shows members, load, and the outcome of the writes.", #""orders""#) {
            databases, call in
            let index = try databases.databaseIndex(call)
            databases.publishEvents(index)
            return .document(databases.databaseStatus(databases.all[index]))
        },
        reading("replication", "Shows PostgreSQL's pg_stat_replication, or Redis's INFO replication.") {
            (database, now) in database.replicationView(at: now)
        },
        reading("balancer", "Shows HAProxy's statistics of the servers.") { (database, now) in
            .array(database.balancerView(at: now).map { .document($0) })
        },
        .reads(
            "read", [database, .string("key"), member.optional],
            "Reads a key from a member, or from the balancer's next server.", #""orders", "cart", "orders-2""#
        ) { databases, call in
            let index = try databases.databaseIndex(call)
            let key = try call.string(1, "a key")
            let member = try call.optionalString(2, "the member's name")
            return try databases.all[index].read(key, member).map { .string($0) } ?? .null
        },
        reading("writes", "Lists the writes of databases.write, and the outcome of each.") { (database, _) in
            .array(database.keyed.all.map { .document($0.document) })
        },
    ]

    private static let faultMethods: [SubsystemMethod<Self>] = [
        onMember(
            "kill", .starts(.fault, "a fault"), [.span("downtime").optional],
            "Kills a member's process; after the downtime, if given, it starts again.", #""orders", "orders-1", "1m""#
        ) { databases, place, call in try databases.killMember(place, call) },
        onMember("restart", .changes(.fault, "a fault"), [], "Starts a member's process.", #""orders", "orders-1""#) {
            databases, place, _ in try databases.restartMember(place)
        },
        onMember(
            "cutOff", .starts(.fault, "a fault"), [.options(DatabaseMember.cutOffOptions).optional],
            "Cuts a member off from the others; by default, clients still reach it.",
            #""orders", "orders-1", { clients: 0.5 }"#
        ) { databases, place, call in try databases.cutOffMember(place, call) },
        onMember(
            "heal", .changes(.fault, "a fault"), [], "Reconnects a member that was cut off.", #""orders", "orders-1""#
        ) { databases, place, _ in try databases.healMember(place)
        },
        onMember("drain", .system, [], "Stops the balancer from sending reads to a member.", #""orders", "orders-2""#) {
            databases, place, _ in databases[place].isDraining = true
        },
        onMember(
            "ready", .system, [], "Lets the balancer send reads to a drained member again.", #""orders", "orders-2""#
        ) { databases, place, _ in databases[place].isDraining = false
        },
        onMember(
            "promote", .system, [.options(DatabaseMember.promoteOptions).optional], "Makes a replica the primary.",
            #""orders", "orders-2""#
        ) { databases, place, call in try databases.promoteMember(place, call) },
    ]

    // MARK: Kinds of methods

    /// A method that shows one database.
    private static func reading(
        _ name: String, _ summary: String, _ view: @escaping @Sendable (ReplicatedDatabase, Micros) -> BSONValue
    ) -> SubsystemMethod<Self> {
        .reads(name, [database], summary, #""orders""#) { databases, call in
            view(databases.all[try databases.databaseIndex(call)], databases.now)
        }
    }

    /// A method that changes one database and answers with its status.
    private static func changing(
        _ name: String, _ kind: ChangeKind, _ parameters: [Parameter], _ summary: String, _ example: String,
        _ change: @escaping @Sendable (inout Self, Int, Arguments) throws -> Void
    ) -> SubsystemMethod<Self> {
        .writes(name, kind, parameters, summary, example) { databases, call in
            let index = try databases.databaseIndex(call)
            try change(&databases, index, call)
            databases.publishEvents(index)
            return .document(databases.databaseStatus(databases.all[index]))
        }
    }

    /// A method that changes one member of a database.
    private static func onMember(
        _ name: String, _ kind: ChangeKind, _ parameters: [Parameter], _ summary: String, _ example: String,
        _ change: @escaping @Sendable (inout Self, MemberIndices, Arguments) throws -> Void
    ) -> SubsystemMethod<Self> {
        changing(name, kind, [database, member] + parameters, summary, example) {
            databases, index, call in
            let member = try databases.all[index].place(try call.string(1, "the member's name"))
            try change(&databases, MemberIndices(database: index, member: member), call)
        }.with { $0.subjectPosition = 1 }
    }

    private func databaseIndex(_ call: Arguments) throws(CommandError) -> Int {
        try index(named: try call.named(0, "name"))
    }
}
