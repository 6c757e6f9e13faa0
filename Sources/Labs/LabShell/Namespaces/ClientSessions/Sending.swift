import BSON
import CloudPlatform
import ShardCluster
import Signatures
import SimKernel

/// Sends commands as a driver does: with a session, and with one retry where that is safe.
extension Machine {
    /// Sends a command and returns its reply, which may be an error.
    mutating func send(_ command: BSONDocument, on database: String) -> BSONDocument {
        let command = queryTrace?.record(command) ?? command
        let traits = CommandTable.definition(of: command)?.traits ?? []
        let wrapped = withSession(withDefaults(command, traits), traits, on: database)
        state.heap.measureIfUncertain()
        world.simulation?.setShellMemory(state.heap.bytes)
        // Scenes draw the last request as the learner's, which a test's own reads are not.
        let drawn = isInExerciseTest && runsLabCode && traits.onlyReads ? world.simulation?.shellRequests : nil
        defer { if let drawn { world.simulation?.shellRequests = drawn } }
        let workLeft = meter.left
        var reply = runMeasuring(wrapped, on: database)
        if meter.isExhausted, workLeft / ShellLimits.unitsPerStep > limits.steps / 10 * 9 { hasLargeCommand = true }
        if isRetryable(wrapped, traits), Self.asksForRetry(reply, isRead: Self.isRead(traits)) {
            let second = runMeasuring(wrapped, on: database)
            // If the retry performed no writes, the error of the first attempt is the one to report.
            if !Self.labels(of: second).contains("NoWritesPerformed") { reply = second }
        }
        note(reply)
        return reply
    }

    static func labels(of reply: BSONDocument) -> [String] {
        reply["errorLabels"]?.array?.compactMap(\.string) ?? []
    }

    /// Whether to retry a command. For writes the server's error labels decide; for reads, the error code.
    private static func asksForRetry(_ reply: BSONDocument, isRead: Bool) -> Bool {
        if !isRead, reply["errorLabels"] != nil { return labels(of: reply).contains("RetryableWriteError") }
        let isWithoutMajority = isRead && reply["ok"]?.truthy == false && reply["code"]?.int64 == 134
        return isWithoutMajority || RetryableErrors.ask(for: reply)
    }

    /// Adds the connection's concerns and read preference, unless the command sets its own.
    private func withDefaults(_ command: BSONDocument, _ traits: CommandTraits) -> BSONDocument {
        let options = connectionOptions
        guard options != ConnectionOptions(), !isInTransaction else { return command }
        var command = command
        if traits.contains(.readsDocuments) {
            if let concern = options.readConcern, command["readConcern"] == nil {
                command.append("readConcern", .document(concern))
            }
            if let preference = options.readPreference, command["$readPreference"] == nil {
                command.append("$readPreference", .document(preference))
            }
        } else if traits.contains(.changesDocuments), let concern = options.writeConcern,
            command["writeConcern"] == nil
        {
            command.append("writeConcern", .document(concern))
        }
        return command
    }

    var isInTransaction: Bool { connection.session.map { state.client.sessions[$0].isInTransaction } ?? false }

    /// Adds the session's fields to a command.
    private mutating func withSession(_ command: BSONDocument, _ traits: CommandTraits, on database: String)
        -> BSONDocument
    {
        guard command["lsid"] == nil else { return command }
        guard let place = connection.session else { return retryable(command, traits, on: database) }
        var command = command
        let session = state.client.sessions[place]
        command.append("lsid", .document(session.lsid))
        if session.isInTransaction {
            command["writeConcern"] = nil
            command.append("txnNumber", .int64(session.number))
            command.append("autocommit", false)
            if session.transaction == .starting {
                command.append("startTransaction", true)
                if let concern = session.options["readConcern"] { command["readConcern"] = concern }
                state.client.sessions[place].transaction = .inProgress
            }
            return command
        }
        // The outcome of the last transaction matters until the session is used for something else.
        state.client.sessions[place].transaction = .none
        if session.kind == .snapshot, !traits.contains(.continuesCursor) {
            command["readConcern"] = .document(session.snapshotConcern(command["readConcern"]?.document))
            return command
        }
        if isRetryableWrite(command, traits) {
            state.client.sessions[place].number += 1
            command.append("txnNumber", .int64(state.client.sessions[place].number))
        } else if session.kind == .causal, traits.contains(.readsDocuments), let time = session.operationTime {
            var concern = command["readConcern"]?.document ?? [:]
            concern["afterClusterTime"] = .timestamp(time)
            command["readConcern"] = .document(concern)
        }
        return command
    }

    /// Makes a write outside an explicit session retryable, using the connection's implicit session.
    private mutating func retryable(_ command: BSONDocument, _ traits: CommandTraits, on database: String)
        -> BSONDocument
    {
        guard isRetryableWrite(command, traits), database != "config", hasImplicitSession else { return command }
        // A real server does not replicate this database, so it cannot recognise a retry there.
        if database == "local", world.remote != nil { return command }
        var session = state.client.implicitSession ?? newSession(.independent)
        session.number += 1
        state.client.implicitSession = session
        var command = command
        command.append("lsid", .document(session.lsid))
        command.append("txnNumber", .int64(session.number))
        return command
    }

    /// True for the default connection and for routers, which change shard keys only in retryable writes.
    private var hasImplicitSession: Bool {
        guard let node = connection.node else { return true }
        guard case .router? = world.simulation?.cluster.address(of: node) else { return false }
        return true
    }

    private mutating func note(_ reply: BSONDocument) {
        guard let place = connection.session, case .timestamp(let time)? = reply["operationTime"] else { return }
        state.client.sessions[place].advance(operationTime: time)
        state.client.sessions[place].advance(clusterTime: reply["$clusterTime"]?.document)
        let session = state.client.sessions[place]
        guard session.kind == .snapshot, session.snapshotTime == nil,
            case .timestamp(let seen)? = reply["atClusterTime"] ?? reply["cursor"]?.document?["atClusterTime"]
        else { return }
        state.client.sessions[place].snapshotTime = seen
    }

    /// Creates a session with an ID that is unique on this sandbox. All shells start with the same seed, so the
    /// sandbox's trace is mixed in.
    mutating func newSession(_ kind: ClientSession.Kind, defaults: BSONDocument = [:]) -> ClientSession {
        let moment = world.simulation?.cluster.trace.value ?? 0
        let id = BSONBinary.uuid(randomWord() ^ moment, randomWord() &+ moment)
        var home = connection
        home.session = nil
        return ClientSession(id: id, kind: kind, defaults: defaults, home: home)
    }

    /// Whether a command is a retryable write. Multi-document and unacknowledged writes are not.
    private func isRetryableWrite(_ command: BSONDocument, _ traits: CommandTraits) -> Bool {
        guard traits.contains(.changesDocuments), connectionOptions.retriesWrites,
            command["writeConcern"]?.document?["w"]?.int64 != 0
        else { return false }
        if let remote = world.remote, !remote.supportsRetryableWrites(on: connection.node) { return false }
        if let node = connection.node, world.simulation?.cluster.isStandalone(at: node) == true { return false }
        for statement in command["updates"]?.array ?? [] where statement.document?["multi"]?.truthy == true {
            return false
        }
        for statement in command["deletes"]?.array ?? [] where statement.document?["limit"]?.int64 == 0 {
            return false
        }
        for operation in command["ops"]?.array ?? [] where operation.document?["multi"]?.truthy == true {
            return false
        }
        return true
    }

    private func isRetryable(_ command: BSONDocument, _ traits: CommandTraits) -> Bool {
        if traits.contains(.controlsTransaction) { return true }
        if command["autocommit"] != nil { return false }
        if command["txnNumber"] != nil { return true }
        return Self.isRead(traits) && connectionOptions.retriesReads && !Self.writesResults(command)
    }

    private static func isRead(_ traits: CommandTraits) -> Bool {
        !traits.isDisjoint(with: [.readsDocuments, .readsCatalog])
    }

    /// Whether a command is an aggregation with `$out` or `$merge`, which must not be retried.
    static func writesResults(_ command: BSONDocument) -> Bool {
        let last = command["pipeline"]?.array?.last?.document
        return last?["$out"] != nil || last?["$merge"] != nil
    }
}

extension ClientSession {
    /// The read concern of a command in a snapshot session. Every command gets it, so that the server rejects those
    /// that do not support snapshot reads.
    fileprivate func snapshotConcern(_ given: BSONDocument?) -> BSONDocument {
        var concern = given ?? ["level": "snapshot"]
        if let snapshotTime { concern["atClusterTime"] = .timestamp(snapshotTime) }
        return concern
    }
}
