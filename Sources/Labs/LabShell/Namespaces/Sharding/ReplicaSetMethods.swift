import BSON
import CloudPlatform
import ShardCluster
import Signatures
import Wording

private func asking(_ name: String, _ command: String, _ summary: String, database: String = "admin") -> Method {
    Method(name, [], .reads, summary, example: "rs.\(name)()") { machine, call in
        try machine.reply([(command, 1)], on: database, call)
    }
}

private func configuration(_ name: String, _ summary: String) -> Method {
    Method(name, [], .reads, summary, example: "rs.\(name)()") { machine, call in
        machine.value(of: .document(try machine.configuration(call)))
    }
}

extension Machine {
    /// The configuration of the set that the shell talks to.
    fileprivate mutating func configuration(_ call: Call) throws(Interruption) -> BSONDocument {
        let reply = try command(["replSetGetConfig": 1], on: "admin", at: call.span)
        return reply["config"]?.document ?? [:]
    }

    /// Changes the members of the set's configuration and sends it back as its next version.
    fileprivate mutating func reconfigure(
        _ call: Call, _ change: (inout [BSONValue]) throws(Interruption) -> Void
    ) throws(Interruption) -> Value {
        var configuration = try configuration(call)
        var members = configuration["members"]?.array ?? []
        try change(&members)
        configuration["members"] = .array(members)
        configuration["version"] = .int64((configuration["version"]?.int64 ?? 0) + 1)
        return try reply([("replSetReconfig", .document(configuration))], on: "admin", call)
    }

    /// Sends a configuration as the next version; a forced one keeps its own, if it has one.
    fileprivate mutating func install(
        _ given: BSONDocument, options: BSONDocument, _ call: Call
    ) throws(Interruption) -> Value {
        var new = given
        if options["force"]?.truthy != true || new["version"] == nil {
            new["version"] = .int64((try configuration(call)["version"]?.int64 ?? 0) + 1)
        }
        var command: [(String, BSONValue)] = [("replSetReconfig", .document(new))]
        for (key, value) in options { command.append((key, value)) }
        return try reply(command, on: "admin", call)
    }

    fileprivate mutating func reconfigureForPSASet(_ call: Call) throws(Interruption) -> Value {
        let wanted = try bsonDocument(call[1], at: call.span)
        let options = try bsonDocument(call[2], at: call.span)
        var members = wanted["members"]?.array ?? []
        let index = Int(clamping: try bson(of: call[0], at: call.span).int64 ?? -1)
        guard members.indices.contains(index), let member = members[index].document, member["votes"]?.truthy == true
        else {
            throw .error(
                ShellError(
                    "MongoshInvalidInputError", "The new configuration has no member with votes: 1 at this index.",
                    at: call.span, remedy: "Pass the position in config.members of the secondary that gets a vote."))
        }
        members[index] = .document(member.setting("priority", 0))
        _ = try install(wanted.setting("members", .array(members)), options: options, call)
        return try install(wanted, options: options, call)
    }

    fileprivate mutating func addMember(_ call: Call, isArbiter: Bool) throws(Interruption) -> Value {
        var given: BSONDocument
        if case .string(let host) = call[0] {
            given = ["host": .string(host)]
        } else {
            given = try bsonDocument(call[0], at: call.span)
        }
        if isArbiter { given["arbiterOnly"] = true }
        return try reconfigure(call) { members throws(Interruption) in
            let largest = members.compactMap { $0.document?["_id"]?.int64 }.max() ?? -1
            let id = given["_id"] ?? .int64(largest + 1)
            var member: BSONDocument = ["_id": id]
            for (key, value) in given where key != "_id" { member.append(key, value) }
            members.append(.document(member))
        }
    }

    fileprivate mutating func removeMember(_ call: Call) throws(Interruption) -> Value {
        let host = string(call[0])
        let span = call.span
        return try reconfigure(call) { members throws(Interruption) in
            let hosts = members.map { $0.document?["host"]?.string ?? "" }
            let exact = hosts.firstIndex { $0 == host || $0.hasPrefix(host + ":") }
            let short = hosts.indices.filter { hosts[$0].hasPrefix(host + ".") }
            guard let place = exact ?? (short.count == 1 ? short[0] : nil) else {
                let near = nearest(host, in: hosts)
                throw .error(
                    ShellError(
                        "MongoshInvalidInputError",
                        "Couldn't find \(host) in [\(hosts.joined(separator: ", "))]. "
                            + "Is the node a member of this set?", at: span,
                        remedy: near.map { "Did you mean \($0)?" } ?? ""))
            }
            members.remove(at: place)
        }
    }
}

private let changing: [Method] = [
    Method(
        "initiate", [.document("config").optional, .any("ignored").optional], .writes, "Initiates a replica set.",
        example: "rs.initiate()"
    ) { machine, call in
        let given = try machine.bsonDocument(call[0], at: call.span)
        return try machine.reply([("replSetInitiate", .document(given))], on: "admin", call)
    },
    Method(
        "reconfig", [.document("config"), .document("options").optional], .writes,
        "Changes the set's configuration and increments its version.",
        example: "const c = rs.conf(); c.members[1].priority = 2; rs.reconfig(c)"
    ) { machine, call in
        let configuration = try machine.bsonDocument(call[0], at: call.span)
        return try machine.install(configuration, options: try machine.bsonDocument(call[1], at: call.span), call)
    },
    Method(
        "reconfigForPSASet", [.number("memberIndex"), .document("config"), .document("options").optional], .writes,
        "Gives a vote to the secondary of a set with a primary and an arbiter: first with priority 0, then with its own.",
        example: "rs.reconfigForPSASet(1, rs.conf())"
    ) { machine, call in try machine.reconfigureForPSASet(call)
    },
    Method(
        "add", [.of(.stringOrDocument, "host"), .boolean("arbiterOnly").optional], .writes,
        "Adds a member. Its process starts and copies all data.",
        example: "rs.add(\"shard-01-d.shardlab.test:27018\")"
    ) { machine, call in try machine.addMember(call, isArbiter: isTruthy(call[1]))
    },
    Method(
        "addArb", [.string("host")], .writes, "Adds an arbiter, which votes and stores nothing.",
        example: "rs.addArb(\"arbiter-01.shardlab.test:27018\")"
    ) { machine, call in try machine.addMember(call, isArbiter: true)
    },
    Method(
        "remove", [.string("host")], .writes, "Removes a member from the set.",
        example: "rs.remove(\"shard-01-c\")"
    ) { machine, call in try machine.removeMember(call)
    },
    Method(
        "stepDown", [.number("seconds").optional, .number("secondaryCatchUpSeconds").optional], .writes,
        "Makes the primary step down; it does not run for election again for 60 s, or the given number.",
        example: "rs.stepDown()"
    ) { machine, call in
        let seconds = call[0].isNullish ? 60 : try machine.bson(of: call[0], at: call.span)
        var command: [(String, BSONValue)] = [("replSetStepDown", seconds)]
        if !call[1].isNullish {
            command.append(("secondaryCatchUpPeriodSecs", try machine.bson(of: call[1], at: call.span)))
        }
        return try machine.reply(command, on: "admin", call)
    },
    Method(
        "freeze", [.number("seconds")], .writes, "Prevents a secondary from running for election; 0 ends this.",
        example: "rs.freeze(120)"
    ) { machine, call in
        try machine.reply([("replSetFreeze", try machine.bson(of: call[0], at: call.span))], on: "admin", call)
    },
    Method(
        "syncFrom", [.string("host")], .writes, "Changes the member that the connected one replicates from.",
        example: "rs.syncFrom(\"shard-01-b.shardlab.test:27018\")"
    ) { machine, call in
        try machine.reply([("replSetSyncFrom", try machine.bson(of: call[0], at: call.span))], on: "admin", call)
    },
]

private let reading: [Method] = [
    asking(
        "status", "replSetGetStatus",
        "The members' states as seen by the connected one; a router answers with an error."),
    configuration("conf", "The configuration."),
    configuration("config", "An alias of conf."),
    asking("hello", "hello", "The role and state of the node."),
    asking("isMaster", "isMaster", "The old name of hello."),
    secondaryOk("secondaryOk", of: "rs"),
]

/// The replication reports shared by `rs` and `db`.
func replicationReports(of owner: String) -> [Method] {
    [
        Method(
            "printReplicationInfo", [], .reads, "Prints the size and time span of the oplog.",
            example: "\(owner).printReplicationInfo()"
        ) { machine, call in .string(try machine.replicationInfo(call))
        },
        Method(
            "printSecondaryReplicationInfo", [], .reads, "Prints the secondaries' replication lag.",
            example: "\(owner).printSecondaryReplicationInfo()"
        ) { machine, call in .string(try machine.secondaryReplicationInfo(call))
        },
    ]
}

/// The names of the old `mongo` shell, which many tutorials use.
func oldReplicationNames(of owner: String, slaveOk: String) -> [Method] {
    [
        secondaryOk(slaveOk, of: owner),
        Method(
            "printSlaveReplicationInfo", [], .reads, "The old name of printSecondaryReplicationInfo.",
            example: "\(owner).printSlaveReplicationInfo()"
        ) {
            machine, call in .string(try machine.secondaryReplicationInfo(call))
        },
    ].map(\.checkingOptions)
}

let replicaSetTable = namespace(
    "rs", "The replica set of the connection, as in mongosh: `db = connect(\"shard-01-a\")` connects to a member",
    reading + replicationReports(of: "rs") + changing + oldReplicationNames(of: "rs", slaveOk: "slaveOk"))
