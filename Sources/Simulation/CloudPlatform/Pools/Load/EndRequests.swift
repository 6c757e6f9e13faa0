import BSON
import QueryLanguage
import ShardCluster
import SimKernel
import TrafficModel

/// Builds a request's command, and handles its reply or failure.
extension Platform {
    /// A write updates the number `n` in a document, and a read fetches that document.
    func command(_ request: Int) -> BSONDocument {
        let entry = pools.requests[request]
        let run = pools.runs[entry.run].specification
        let client = pools.clients[entry.client].specification
        let id = run.readsOwnWrites ? "\(run.name)-user-\(entry.key + 1)" : "probe-\(entry.key + 1)"
        let filter: BSONDocument = ["_id": .string(id)]
        guard entry.isWrite else {
            var concern = client.readConcern
            if run.causal, let time = pools.runs[entry.run].users[entry.user].operationTime {
                concern.append("afterClusterTime", .timestamp(time))
            }
            var command: BSONDocument = [
                "find": .string(run.namespace.collection), "filter": .document(filter), "limit": 1,
                "$readPreference": .document(client.preferenceDocument),
            ]
            if !concern.isEmpty { command.append("readConcern", .document(concern)) }
            return command
        }
        let number: BSONDocument = ["n": .int64(entry.number)]
        var change: BSONDocument = [run.readsOwnWrites ? "$max" : "$set": .document(number)]
        if run.tracksWrites {
            let mark = ProbeMark(Int(entry.number))
            change.append("$bit", ["marks.\(mark.word)": ["or": .int64(mark.bit)]])
        }
        let update: BSONDocument = ["q": .document(filter), "u": .document(change), "upsert": true]
        var command: BSONDocument = [
            "update": .string(run.namespace.collection), "updates": [.document(update)],
            "writeConcern": .document(client.writeConcern),
        ]
        if let transaction = entry.transaction {
            for (name, value) in pools.clients[entry.client].sessions.fields(transaction) {
                command.append(name, value)
            }
        }
        return command
    }

    /// Gives an acknowledged write a session and transaction number, so that it can be retried.
    mutating func takeSession(_ request: Int) {
        let entry = pools.requests[request]
        let client = pools.clients[entry.client].specification
        guard entry.isWrite, entry.transaction == nil, client.retryWrites, client.acknowledges else { return }
        pools.requests[request].transaction = pools.clients[entry.client].sessions.begin(&generator)
    }

    /// Handles the reply when it arrives at the client.
    mutating func receive(_ request: Int, _ cluster: Cluster) {
        let entry = pools.requests[request]
        let client = pools.clients[entry.client]
        pools.requests[request].wait &+= 1
        if let transaction = entry.transaction, !RetryableErrors.ask(for: entry.reply) {
            pools.clients[entry.client].sessions.end(transaction)
            pools.requests[request].transaction = nil
        }
        let server = client.pools[entry.pool].server
        guard let error = ProbeReply.error(in: entry.reply) else {
            checkIn(request, isBroken: false)
            let served = servingServer(request, client.servers[server], cluster)
            return end(request, served: served, problem: nil)
        }
        if client.servers[server].kind != .mongos {
            switch StateChange(code: error.code) {
            case .changed?: recheckServer(server, of: entry.client)
            case .shuttingDown?: forget(server, of: entry.client, because: "the server is shutting down")
            case nil: break
            }
        }
        checkIn(request, isBroken: false)
        fail(request, .server(error, isRetryable: RetryableErrors.ask(for: entry.reply)))
    }

    private func servingServer(_ request: Int, _ view: ServerView, _ cluster: Cluster) -> PoolRun.Server {
        pools.requests[request].servedBy ?? PoolRun.Server(host: view.host, state: view.stateName)
    }

    /// Handles a failed attempt: retries if the driver would, or else returns the error to the application.
    mutating func fail(_ request: Int, _ problem: PoolProblem) {
        let entry = pools.requests[request]
        let client = pools.clients[entry.client].specification
        traceFailure(of: request, problem)
        let retries =
            entry.isWrite
            ? client.retryWrites && client.acknowledges : client.retryReads
        // With timeoutMS, a driver retries until the time is up, though never twice in the same instant here.
        let mayRetry: Bool =
            deadline(of: request).map { now < $0 && (!entry.isRetry || now > entry.asked) } ?? !entry.isRetry
        if problem.isRetryable, retries, mayRetry, !pools.clients[entry.client].isClosed {
            pools.requests[request].isRetry = true
            pools.requests[request].asked = now
            pools.requests[request].operation = nil
            pools.requests[request].reply = BSONDocument()
            pools.trace?.value.retry(request, in: request, at: now)
            return select(request)
        }
        end(request, served: nil, problem: problem)
    }

    /// Records a request's result and schedules its user's next request.
    private mutating func end(_ request: Int, served: PoolRun.Server?, problem: PoolProblem?) {
        let entry = pools.requests[request]
        let run = entry.run
        let specification = pools.runs[run].specification
        var isStale = false
        if problem == nil, entry.user >= 0 {
            if entry.isWrite {
                pools.runs[run].users[entry.user].written = entry.number
                pools.runs[run].users[entry.user].operationTime = entry.reply["operationTime"]?.timestamp
            } else if specification.readsOwnWrites {
                isStale = Int64(ProbeReply.number(in: entry.reply) ?? -1) < entry.number
            }
        }
        let isLogged = !specification.readsOwnWrites
        let log = pools.runs[run].log
        if problem == nil, isLogged, entry.isWrite, pools.clients[entry.client].specification.acknowledges {
            regions.logs[log].acknowledge(Int(entry.number), at: now)
        }
        pools.runs[run].end(
            PoolRun.Ended(
                isWrite: entry.isWrite, started: entry.started, ended: now,
                waited: entry.waited,
                served: served.map { pools.runs[run].serving($0) }, problem: problem.map { pools.runs[run].note($0) },
                isStale: isStale, staleness: problem == nil && isLogged && !entry.isWrite ? staleness(of: entry) : nil,
                number: isLogged && entry.isWrite ? Int(entry.number) : nil))
        traceEnd(of: request, isStale: isStale)
        pools.close(request)
        guard entry.user >= 0, case .closed(_, let think) = specification.pace else { return }
        var pause = think > 0 ? Micros.seconds(generator.exponential(mean: think.inSeconds)) : 0
        if specification.readsOwnWrites {
            let reads = entry.isWrite && problem == nil
            pools.runs[run].users[entry.user].isReadNext = reads
            if reads { pause = 0 }
        }
        // Without a pause, an immediate error would cause an endless loop at the same instant.
        if problem != nil { pause = max(pause, Self.errorHandlingTime) }
        queue.schedule(.pool(.due(run: Int32(run), user: Int32(entry.user))), at: now + max(1, pause))
    }

    /// How long before the read started the oldest write that it missed was acknowledged.
    private func staleness(of read: PooledRequest) -> Micros? {
        let log = regions.logs[pools.runs[read.run].log]
        return log.staleness(
            of: read.key, readAt: read.started, knows: log.known(showing: ProbeReply.number(in: read.reply)))
    }

    /// The time that an application spends handling an error before its user's next request.
    private static let errorHandlingTime: Micros = .milliseconds(10)
}

/// The state change that a server's error implies, by the drivers' specification of server discovery and monitoring.
enum StateChange: Sendable, Hashable {
    /// The server is no longer the primary, or is recovering. Its connections stay.
    case changed
    /// The server is shutting down, so its pool is cleared.
    case shuttingDown

    /// Nil if the error implies no state change.
    init?(code: Int32) {
        switch code {
        // NotWritablePrimary, PrimarySteppedDown, NotPrimaryNoSecondaryOk, NotPrimaryOrSecondary,
        // InterruptedDueToReplStateChange.
        case 10_107, 189, 13_435, 13_436, 11_602: self = .changed
        // ShutdownInProgress, InterruptedAtShutdown.
        case 91, 11_600: self = .shuttingDown
        default: return nil
        }
    }
}
