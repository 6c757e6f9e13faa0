import BSON
import QueryLanguage
import SimKernel

extension CommandTable {
    static let replicationCommands: [CommandDefinition] = [
        CommandDefinition(
            "replSetGetStatus", scope: .admin, requires: .onCluster(["replSetGetStatus"]),
            traits: [.reportsState, .refusesWriteConcern, .allowedBeforeFirstUser, .isAboutReplicaSet],
            help: "status of the members, as seen by this member"
        ) { cluster, request in
            _ = try CommandArguments(request, fields: ["initialSync"])
            guard !request.isOnRouter else {
                throw CommandError.withoutCode(
                    "replSetGetStatus is not supported through mongos", extra: ["info": "mongos"])
            }
            return .reply(try cluster.replicaSetStatus(request), latency: CommandCosts.local)
        },
        CommandDefinition(
            "replSetGetConfig", scope: .adminOnMember, requires: .onCluster(["replSetGetConfig"]),
            traits: [.reportsState, .refusesWriteConcern, .isAboutReplicaSet], help: "the set's configuration"
        ) { cluster, request in
            .reply(try cluster.replicaSetConfig(request), latency: CommandCosts.local)
        },
        CommandDefinition(
            "replSetInitiate", scope: .adminOnMember, requires: .onCluster(["replSetConfigure"]),
            traits: [.allowedBeforeFirstUser, .isAboutReplicaSet], help: "initiate a replica set"
        ) { try $0.initiate($1) },
        CommandDefinition(
            "replSetReconfig", scope: .adminOnMember, requires: .onCluster(["replSetConfigure"]),
            traits: [.allowedBeforeFirstUser, .isAboutReplicaSet], help: "change the set's configuration"
        ) { try $0.reconfigure($1) },
        CommandDefinition(
            "replSetStepDown", scope: .adminOnMember, requires: .onCluster(["replSetStateChange"]),
            traits: .isAboutReplicaSet, help: "make this primary a secondary"
        ) { try $0.stepDownCommand($1) },
        CommandDefinition(
            "replSetStepUp", scope: .adminOnMember, requires: .onCluster(["replSetStateChange"]),
            traits: .isAboutReplicaSet, help: "make this secondary stand for election"
        ) { try $0.stepUpCommand($1) },
        CommandDefinition(
            "replSetFreeze", scope: .adminOnMember, requires: .onCluster(["replSetStateChange"]),
            traits: .isAboutReplicaSet, help: "keep this member from seeking election"
        ) { try $0.freeze($1) },
        CommandDefinition(
            "replSetResizeOplog", scope: .adminOnMember, requires: .onCluster(["replSetResizeOplog"]),
            traits: .isAboutReplicaSet, help: "change the size of the oplog"
        ) { try $0.resizeOplog($1) },
        CommandDefinition(
            "replSetSyncFrom", scope: .adminOnMember, requires: .onCluster(["replSetStateChange"]),
            traits: .isAboutReplicaSet, help: "set this member's sync source"
        ) { try $0.syncFrom($1) },
        CommandDefinition(
            "replSetMaintenance", scope: .adminOnMember, requires: .onCluster(["replSetStateChange"]),
            traits: .isAboutReplicaSet, help: "take this secondary out of service"
        ) { try $0.maintain($1) },
        CommandDefinition(
            "applyOps", scope: .adminOnMember, requires: .login, traits: [.write, .mayStoreMore, .waitsForFsyncUnlock],
            help: "apply oplog entries, each with the privileges that its write needs"
        ) { try $0.applyOps($1) },
    ]
}

extension Cluster {
    /// The replica set and the member that a command is addressed to.
    ///
    /// - Throws: HostUnreachable (6) if no member is there.
    func processAddressed(_ request: CommandRequest) throws(CommandError) -> (set: SetRef, member: Int) {
        switch request.node {
        case .member(let shard, let member): return (.shard(shard), member)
        case .configMember(let member): return (.config, member)
        case .primary(let shard):
            if let primary = self[shard].replicaSet.primary { return (.shard(shard), primary) }
        case .config, .router:
            if let primary = configServers.primary { return (.config, primary) }
        case .server, .nowhere: break
        }
        throw .hostUnreachable("no node of this cluster is listening at that address")
    }

    /// replSetInitiate of an initiated set.
    func initiate(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        throw CommandError(.alreadyInitialized, "already initialized")
    }

    /// replSetStepUp: the member starts an election immediately.
    mutating func stepUpCommand(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["skipDryRun"])
        let (set, member) = try processAddressed(request)
        let skip = try arguments.bool("skipDryRun") ?? false
        if self[set, member].isPrimary { return .reply(success(), latency: CommandCosts.local) }
        disturb(set)
        let reason: ElectionReason = skip ? .stepUpRequestSkipDryRun : .stepUpRequest
        if let obstacle = unelectableReason(member, in: set, for: reason) {
            throw CommandError(.commandFailed, "Election failed. Not starting an election: \(obstacle)")
        }
        startCandidacy(member, in: set, because: reason)
        let operation = operations.open(.steppingUp(set, member))
        schedule(.stepUpPoll(operation), after: .milliseconds(10))
        return .waiting(operation)
    }

    /// Replies to a replSetStepUp once its election has ended.
    mutating func pollStepUp(_ operation: OperationID) {
        guard case .steppingUp(let set, let member) = operations[operation] else { return }
        if self[set, member].election.candidacy != nil {
            return schedule(.stepUpPoll(operation), after: .milliseconds(10))
        }
        guard self[set, member].isPrimary else {
            let error = CommandError(.commandFailed, "Election failed.")
            return answer(operation, error.reply, latency: CommandCosts.roundTrip)
        }
        answer(operation, success(), latency: CommandCosts.roundTrip)
    }

    /// replSetFreeze: a secondary starts no election for a number of seconds; 0 unfreezes it.
    mutating func freeze(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        _ = try CommandArguments(request, fields: [])
        let (set, member) = try processAddressed(request)
        guard let number = request.target.double else {
            throw .typeMismatch(
                "BSON field 'replSetFreeze.replSetFreeze' is the wrong type '\(request.target.typeName)', expected "
                    + "types '[long, int, decimal, double']")
        }
        guard number >= 0, number <= 31_536_000 else {
            throw .badValue("seconds must be between 0 and 31536000")
        }
        var reply = BSONDocument()
        if number == 0 {
            self[set].freeze(member, until: 0)
            if self[set].isAlone(member) { postponeElection(of: member, in: set) }
            reply.append("info", "unfreezing")
        } else {
            if number == 1 { reply.append("warning", "you really want to freeze for only 1 second?") }
            guard !self[set, member].isPrimary else {
                throw CommandError(
                    .notSecondary, "cannot freeze node when primary or running for election. state: Primary")
            }
            self[set].freeze(member, until: now + .seconds(number))
        }
        return .reply(success(reply), latency: CommandCosts.local)
    }

    /// replSetMaintenance: puts a secondary into RECOVERING, in which it serves no reads.
    mutating func maintain(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        _ = try CommandArguments(request, fields: [])
        let (set, member) = try processAddressed(request)
        let own = self[set, member]
        switch (own.role, request.target.truthy) {
        case (.primary, _):
            throw CommandError(.notSecondary, "primaries can't modify maintenance mode")
        case (.secondary, true):
            disturb(set)
            self[set].setMaintenance(true, of: member)
        case (.recovering, false) where own.election.isInMaintenance:
            disturb(set)
            self[set].setMaintenance(false, of: member)
            postponeElection(of: member, in: set)
        case (.recovering, true): break
        default: throw .operationFailed("already out of maintenance mode")
        }
        return .reply(success(), latency: CommandCosts.local)
    }
}
