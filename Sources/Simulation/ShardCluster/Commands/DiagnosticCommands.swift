import BSON
import QueryLanguage
import SimKernel

/// Commands about the state of a node.
extension CommandTable {
    static let diagnosticCommands: [CommandDefinition] = [
        CommandDefinition(
            "hello", requires: .anybody, traits: [.reportsState, .refusesWriteConcern, .needsNoReplicaSet],
            help: "role and state of this node"
        ) { cluster, request in .reply(cluster.hello(request), latency: CommandCosts.local)
        },
        CommandDefinition(
            "isMaster", aliases: ["ismaster"], requires: .anybody,
            traits: [.reportsState, .refusesWriteConcern, .needsNoReplicaSet],
            help: "role and state of this node, for older drivers"
        ) { cluster, request in .reply(cluster.hello(request), latency: CommandCosts.local)
        },
        CommandDefinition(
            "ping", requires: .anybody, traits: [.reportsState, .refusesWriteConcern, .needsNoReplicaSet],
            help: "whether the node answers"
        ) { cluster, _ in .reply(cluster.success(), latency: CommandCosts.local)
        },
        CommandDefinition(
            "buildInfo", aliases: ["buildinfo"], requires: .anybody,
            traits: [.reportsState, .refusesWriteConcern, .needsNoReplicaSet],
            help: "version of the server"
        ) { cluster, request in .reply(cluster.buildInfo(request), latency: CommandCosts.local)
        },
        CommandDefinition(
            "hostInfo", scope: .admin, requires: .onCluster(["hostInfo"]), traits: [.reportsState, .needsNoReplicaSet],
            help: "the node's host"
        ) { cluster, request in .reply(cluster.hostInfo(request), latency: CommandCosts.local)
        },
        CommandDefinition(
            "serverStatus", requires: .onCluster(["serverStatus"]),
            traits: [.reportsState, .refusesWriteConcern, .needsNoReplicaSet],
            help: "counters of the node"
        ) { cluster, request in
            .reply(cluster.serverStatus(request), latency: CommandCosts.local)
        },
        CommandDefinition(
            "whatsmyuri", requires: .anybody, traits: [.reportsState, .needsNoReplicaSet], help: "the client's address"
        ) { cluster, _ in
            .reply(cluster.success(["you": "203.0.113.10:40000"]), latency: CommandCosts.local)
        },
        CommandDefinition(
            "listCommands", requires: .anybody, traits: [.reportsState, .needsNoReplicaSet], help: "all commands"
        ) { cluster, _ in .reply(cluster.commandList(), latency: CommandCosts.local)
        },
        CommandDefinition(
            "currentOp", scope: .admin, requires: .onCluster(["inprog"]), traits: .reportsState,
            help: "operations in progress"
        ) { cluster, request in
            .reply(try cluster.currentOperations(request), latency: CommandCosts.local)
        },
        CommandDefinition("killOp", scope: .admin, requires: .onCluster(["killop"]), help: "stop an operation") {
            try $0.killOperation($1)
        },
        CommandDefinition(
            "isdbgrid", scope: .router, requires: .anybody, traits: .reportsState, help: "whether this is a router"
        ) { cluster, request in
            let reply: BSONDocument = ["isdbgrid": 1, "hostname": .string(cluster.host(of: request.node))]
            return .reply(cluster.success(reply), latency: CommandCosts.local)
        },
        CommandDefinition(
            "netstat", scope: .adminOnRouter, requires: .onCluster(["netstat"]), traits: .reportsState,
            help: "the router's config servers"
        ) { cluster, _ in
            let reply: BSONDocument = [
                "configserver": .string(cluster.configServers.connectionString), "isdbgrid": 1,
            ]
            return .reply(cluster.success(reply), latency: CommandCosts.local)
        },
    ]
}

extension Cluster {
    fileprivate func buildInfo(_ request: CommandRequest) -> BSONDocument {
        var reply: BSONDocument = [
            "version": .string(ServerVersion.text), "gitVersion": "shardlab", "modules": .array([]),
            "javascriptEngine": "none", "sysInfo": "deprecated", "versionArray": .array([8, 0, 0, 0]), "bits": 64,
            "debug": false, "maxBsonObjectSize": .int32(ServerVersion.maxDocumentBytes),
        ]
        if !request.isOnRouter { reply.append("storageEngines", .array(["wiredTiger"])) }
        return success(reply)
    }

    fileprivate func hostInfo(_ request: CommandRequest) -> BSONDocument {
        success([
            "system": [
                "currentTime": .date(VirtualDate.ms(now)), "hostname": .string(host(of: request.node)),
                "cpuAddrSize": 64,
            ],
            "os": ["type": "Linux", "name": "ShardLab sandbox", "version": .string(topology.region)],
            "extra": [:],
        ])
    }

    fileprivate func commandList() -> BSONDocument {
        var commands = BSONDocument()
        for definition in CommandTable.all.sorted(by: { $0.name < $1.name }) {
            let adminOnly =
                switch definition.scope {
                case .admin, .adminOnRouter, .adminOnMember: true
                case .everywhere, .router: false
                }
            commands.append(
                definition.name, ["help": .string(definition.help), "adminOnly": .bool(adminOnly)])
        }
        return success(["commands": .document(commands)])
    }

    private static let genericFields: Set<String> = [
        "comment", "lsid", "maxTimeMS", "readConcern", "txnNumber", "writeConcern",
    ]

    /// The operations that match the command's other fields, as in `{currentOp: 1, secs_running: {$gte: 3}}`.
    fileprivate mutating func currentOperations(_ request: CommandRequest) throws(CommandError) -> BSONDocument {
        let filter = BSONDocument(
            request.document.dropFirst().filter {
                $0.key.hasPrefix("$")
                    ? ["$and", "$or", "$nor", "$expr"].contains($0.key) : !Self.genericFields.contains($0.key)
            })
        let matcher = try Matcher(filter)
        contact(activeShards)
        var shown: [BSONValue] = []
        let isRouted = if case .router = request.node { topology.sharded } else { false }
        for (shard, found) in activeOperations {
            let operation = located(found, on: shard, isRouted: isRouted)
            if try matcher.matches(operation) { shown.append(.document(operation)) }
        }
        for operation in loadOperations(seenFrom: request.node) where try matcher.matches(operation) {
            shown.append(.document(operation))
        }
        var reply: BSONDocument = ["inprog": .array(shown)]
        if processes.locks(at: host(of: request.node)) > 0 {
            reply.append("fsyncLock", true)
            reply.append("info", "use db.fsyncUnlock() to terminate the fsync write/snapshot lock")
        }
        return success(reply)
    }

    /// An operation as a router shows it: its `opid` begins with the shard's name, as killOp expects.
    func routed(_ operation: BSONDocument, from shard: ShardID?) -> BSONDocument {
        guard let shard, let number = operation["opid"]?.int64 else { return operation }
        return operation.setting("opid", .string("\(self[shard].name):\(number)"))
    }

    /// The operations of currentOp, each with its shard; nil for the config servers.
    var activeOperations: [(shard: ShardID?, operation: BSONDocument)] {
        let moves = migrations.active.map { migration -> (ShardID?, BSONDocument) in
            (
                migration.from,
                [
                    "type": "op", "desc": "moveRange", "opid": .int64(migration.operationNumber),
                    "active": true, "waitingForLock": false, "numYields": 0, "ns": .string(migration.namespace.text),
                    "secs_running": .int64((now - migration.startedAt) / 1_000_000),
                    "command": [
                        "_shardsvrMoveRange": .string(migration.namespace.text),
                        "toShard": .string(self[migration.to].name), "fromShard": .string(self[migration.from].name),
                        "min": .document(migration.range.min.document), "max": .document(migration.range.max.document),
                    ],
                ]
            )
        }
        return moves + transactionOperations + reshardingOperations + indexBuildOperations
    }
}
