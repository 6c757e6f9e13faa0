import BSON
import ShardCluster
import SimKernel

/// One client with its session; it has one job at a time.
struct SwarmClient: Sendable {
    enum State: Sendable {
        case thinking
        /// The job's next command is sent at `readyAt`.
        case pausing(SwarmJob)
        case waiting(OperationID, SwarmJob)
        case answered(BSONDocument, SwarmJob)
    }

    var state = State.thinking
    /// When it acts next; `.max` while it waits for a reply.
    var readyAt: Micros
    /// Transaction number of its session.
    var number: Int64 = 0
    let router: Int

    var awaitedOperation: OperationID? {
        if case .waiting(let operation, _) = state { operation } else { nil }
    }
}

extension Swarm {
    private static let retryDelay: Micros = .milliseconds(200)

    /// Sends the next command of a client that is ready, or handles the reply to its last one.
    mutating func serve(_ client: Int) {
        switch clients[client].state {
        case .thinking:
            guard let job = newJob(for: client) else {
                clients[client].readyAt = .max
                return
            }
            report.operations += count(job)
            send(job, from: client)
        case .pausing(let job): send(job, from: client)
        case .answered(let reply, let job): handle(reply, to: job, client)
        case .waiting: clients[client].readyAt = .max
        }
    }

    private mutating func send(_ job: SwarmJob, from client: Int) {
        report.commands += 1
        let progress = cluster.begin(
            command(for: job, of: client), database: database(of: job), on: .router(clients[client].router))
        switch progress {
        case .reply(let reply, let latency):
            clients[client].state = .answered(reply, job)
            clients[client].readyAt = cluster.now + latency
        case .waiting(let operation):
            clients[client].state = .waiting(operation, job)
            clients[client].readyAt = .max
        }
    }

    /// Hands finished operations' replies to the clients that wait for them.
    mutating func collectReplies() {
        for client in clients.indices where clients[client].readyAt == .max {
            guard let operation = clients[client].awaitedOperation, let (reply, latency) = cluster.poll(operation),
                case .waiting(_, let job) = clients[client].state
            else { continue }
            clients[client].state = .answered(reply, job)
            clients[client].readyAt = cluster.now + latency
        }
        for operation in adminOperations where cluster.poll(operation) != nil {
            adminOperations.removeAll { $0 == operation }
        }
    }

    private mutating func handle(_ reply: BSONDocument, to job: SwarmJob, _ client: Int) {
        let outcome = SwarmOutcome(reply)
        guard let next = settle(job, outcome, reply) else {
            if outcome == .acknowledged { report.acknowledged += count(job) }
            clients[client].state = .thinking
            clients[client].readyAt = cluster.now + Micros(chance.exponential(mean: thinkTime))
            return
        }
        clients[client].state = .pausing(next)
        clients[client].readyAt = cluster.now + (next.attempts > 1 ? Self.retryDelay : 0)
    }

    /// A client's next job, drawn with the plan's percentages; nil once the faults have stopped.
    private mutating func newJob(for client: Int) -> SwarmJob? {
        guard !monitor.isHealing else { return nil }
        let roll = chance.below(100)
        if roll < plan.transfers, parts.contains(.variation(.transfers)) { return transfer(client) }
        if roll < plan.transfers + plan.reads { return read() }
        let concern = newConcern()
        let kind = Self.kinds[Int(chance.below(UInt64(Self.kinds.count)))]
        guard parts.contains(.write(kind)) else { return read() }
        var job = SwarmJob(kind: .audit, concern: concern, startedAt: cluster.now)
        switch kind {
        case .registers:
            let keys = (0..<batch(2)).map { _ in Int(chance.below(UInt64(SwarmModel.registerCount))) }
            job.kind = chance.below(20) == 0 ? .erase(keys: keys) : .write(keys.map { newValue(of: $0) })
        case .counters:
            job.kind = .increment(
                (0..<batch(2)).map { _ in
                    let key = Int(chance.below(UInt64(SwarmModel.counterCount)))
                    return SwarmJob.CounterMark(key: key, token: model.newToken(.counter(key)))
                })
            job.number = nextNumber(client)
        case .items:
            job.kind = .insert(items: (0..<batch(16)).map { _ in model.newItem(key: Int(chance.below(1_000))) })
            job.number = nextNumber(client)
        case .removals:
            guard !model.items.isEmpty else { return read() }
            var items: [Int] = []
            for _ in 0..<batch(2) {
                let item = Int(chance.below(UInt64(model.items.count)))
                if !items.contains(item) { items.append(item) }
            }
            for item in items where model.items[item].removed == nil { model.items[item].removed = .unknown }
            job.kind = .remove(
                items.map { SwarmJob.Removal(item: $0, wasInserted: model.items[$0].inserted == .acknowledged) })
            job.number = nextNumber(client)
        }
        if job.operations > 1 { job.isOrdered = chance.below(2) == 0 }
        return job
    }

    private func count(_ job: SwarmJob) -> Int { parts.contains(.variation(.batches)) ? job.operations : 1 }

    private mutating func newValue(of key: Int) -> SwarmJob.RegisterValue {
        defer { model.nextValue += 1 }
        return SwarmJob.RegisterValue(key: key, value: model.nextValue)
    }

    /// The number of statements in a write: uniform from 1 to `2 * mean - 1`.
    private mutating func batch(_ mean: UInt64) -> Int {
        parts.contains(.variation(.batches)) ? Int(chance.below(2 * mean - 1)) + 1 : 1
    }

    /// Mean pause between two jobs of a client; longer for jobs with more operations.
    private var thinkTime: Double { parts.contains(.variation(.batches)) ? plan.thinkTime : 1_300_000 }

    /// A weighted list: a kind appears more often if it is to be drawn more often.
    private static let kinds: [SwarmWrite] = [
        .registers, .registers, .registers, .counters, .counters, .counters, .items, .items, .items, .removals,
    ]

    private mutating func read() -> SwarmJob {
        if chance.below(12) == 0, parts.contains(.variation(.audits)) {
            return SwarmJob(kind: .audit, startedAt: cluster.now)
        }
        let key = Int(chance.below(UInt64(SwarmModel.registerCount)))
        let modes: [ReadPreference.Mode] = [.primary, .primaryPreferred, .secondary, .secondaryPreferred, .nearest]
        let levels: [ReadConcern.Level] = [.linearizable, .linearizable, .local, .majority, .available]
        let drawn = levels[Int(chance.below(5))]
        let level = parts.contains(.variation(.weakReads)) ? drawn : .linearizable
        let mode = level == .linearizable ? .primary : modes[Int(chance.below(5))]
        return SwarmJob(kind: .read(key: key, level: level, mode: mode), startedAt: cluster.now)
    }

    private mutating func transfer(_ client: Int) -> SwarmJob {
        let from = Int(chance.below(UInt64(SwarmModel.accountCount)))
        let to = (from + 1 + Int(chance.below(UInt64(SwarmModel.accountCount - 1)))) % SwarmModel.accountCount
        let token = model.newToken(.accounts(from, to))
        return SwarmJob(
            kind: .transfer(token: token, stage: .take), number: nextNumber(client), startedAt: cluster.now)
    }

    private mutating func newConcern() -> SwarmJob.Concern {
        switch chance.below(10) {
        case ..<6: .implicit
        case 8... where parts.contains(.variation(.weakWrites)): .one
        default: .majority(timeout: Int32(500 + chance.below(5_000)))
        }
    }

    private mutating func nextNumber(_ client: Int) -> Int64 {
        clients[client].number += 1
        return clients[client].number
    }
}
