import BSON
import QueryLanguage
import SimKernel

/// Commands for a process's command line and log.
extension CommandTable {
    static let processCommands: [CommandDefinition] = [
        CommandDefinition(
            "getCmdLineOpts", scope: .admin, requires: .onCluster(["getCmdLineOpts"]),
            traits: [.reportsState, .needsNoReplicaSet], help: "the command line of this process"
        ) { cluster, request in
            .reply(cluster.success(try cluster.commandLine(of: request.node).document), latency: CommandCosts.local)
        },
        CommandDefinition(
            "getLog", scope: .admin, requires: .onCluster(["getLog"]), traits: [.reportsState, .needsNoReplicaSet],
            help: "recent log lines of this process"
        ) { cluster, request in .reply(try cluster.log(request), latency: CommandCosts.local)
        },
        CommandDefinition(
            "profile", requires: .onDatabase(["enableProfiler"]), help: "configure the profiler and the slow query log"
        ) { try $0.profile($1) },
        CommandDefinition(
            "shutdown", scope: .admin, requires: .onCluster(["shutdown"]),
            traits: [.needsNoReplicaSet, .refusesWriteConcern],
            help: "end a process on a host"
        ) { try $0.shutdownCommand($1) },
    ]
}

extension Cluster {
    /// The command line that started a process; in a ready-made cluster, an equivalent one.
    fileprivate func commandLine(of node: NodeAddress) throws(CommandError) -> ServerCommandLine {
        if servers.isInUse, let index = server(at: node) { return servers.processes[index].line }
        var text: String
        switch node {
        case .router: text = "mongos --configdb \(configServers.connectionString)"
        case .primary(let shard), .member(let shard, _):
            text = "mongod\(topology.sharded ? " --shardsvr" : "") --replSet '\(self[shard].replicaSet.name)'"
        case .config, .configMember, .server, .nowhere: text = "mongod --configsvr --replSet \(configServers.name)"
        }
        text += " --port \(host(of: node).drop { $0 != ":" }.dropFirst()) --bind_ip_all"
        if topology.authorization { text += " --keyFile /etc/mongodb.key" }
        return try ServerCommandLine(text, rules: rules) { _ in nil }
    }

    /// - Throws: OperationFailed (96) for an unknown log.
    fileprivate func log(_ request: CommandRequest) throws(CommandError) -> BSONDocument {
        let name = try CommandArguments(request, fields: []).subject()
        let process = servers.isInUse ? server(at: request.node).map { servers.processes[$0] } : nil
        let start = process?.startedAt ?? countingProcess(at: request.node)?.startedAt ?? 0
        var lines = requiresLogin(request.node) ? [] : [Self.accessControlWarning(at: start)]
        var slowQueries = OperationRing()
        switch name {
        case "*": return success(["names": ["global", "startupWarnings"]])
        case "startupWarnings": break
        case "global":
            lines = process?.log ?? lines
            slowQueries = logs.slowQueries[host(of: request.node)] ?? slowQueries
        default: throw .operationFailed("No log named '\(name)'")
        }
        let total = lines.count + slowQueries.totalWritten
        lines += slowQueries.operations.map { $0.logLine(isOnRouter: request.isOnRouter) }
        let kept = lines.suffix(OperationRing.capacity).map(BSONValue.string)
        return success(["totalLinesWritten": .integer(total), "log": .array(kept)])
    }

    /// In the server's JSON format, which mongosh parses.
    private static func accessControlWarning(at time: Micros) -> String {
        let message =
            "Access control is not enabled for the database. Read and write access to data and configuration is "
            + "unrestricted"
        return ExtendedJSON.relaxed([
            "t": .date(VirtualDate.ms(time)), "s": "W", "c": "CONTROL", "id": 22120, "svc": "-", "ctx": "main",
            "msg": .string(message), "tags": ["startupWarnings"],
        ])
    }
}

extension ServerCommandLine {
    /// The arguments, and the main options under their configuration file names.
    fileprivate var document: BSONDocument {
        let address = bindsAll ? "*" : binds.joined(separator: ",")
        var parsed: BSONDocument = ["net": ["bindIp": .string(address), "port": .integer(port)]]
        if let replicaSet { parsed.append("replication", ["replSet": .string(replicaSet)]) }
        if auth {
            parsed.append("security", keyFile.map { ["keyFile": .string($0)] } ?? ["authorization": "enabled"])
        }
        if program == .mongos {
            parsed.append("sharding", ["configDB": .string(configSet + "/" + configHosts.joined(separator: ","))])
        } else {
            if role != .plain { parsed.append("sharding", ["clusterRole": role == .config ? "configsvr" : "shardsvr"]) }
            var storage: BSONDocument = ["dbPath": .string(dbPath)]
            if let cacheSizeGB { storage.append("wiredTiger", ["engineConfig": ["cacheSizeGB": .double(cacheSizeGB)]]) }
            parsed.append("storage", .document(storage))
        }
        let words = (try? ServerOptionReader.words(text)) ?? []
        return ["argv": .array(words.map(BSONValue.string)), "parsed": .document(parsed)]
    }
}
