import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// A measuring client, with its operations and their outcomes.
struct Probe: Sendable {
    struct Operation: Sendable, Hashable {
        let isWrite: Bool
        let key: Int
        let started: Micros
        /// The write's number in the log.
        let number: Int?
        var state: State
        /// How stale a read's answer was; nil for a fresh one.
        var staleness: Micros?
        /// The session and transaction number of a retryable write.
        var transaction: ProbeSessions.Transaction?
        var isRetry = false
        /// Set for the requests of an application.
        var request: Application.Sent?
    }

    enum State: Sendable, Hashable {
        /// In transit to the store's leader with this index, or to the cluster if it is nil.
        case sent(leader: Int?)
        /// The cluster has not answered yet.
        case waiting(OperationID)
        /// The answer is on its way.
        case answered(Outcome)
        case ended(Outcome, Micros)
    }

    enum Outcome: Sendable, Hashable {
        case success
        case failure(code: Int32)
    }

    /// A kind of failure, with its first message, or its latest for an application, whose URI changes.
    struct Failure: Sendable, Hashable {
        let code: Int32
        let name: String
        let message: String
    }

    var specification: ProbeSpecification
    /// The index of the target's log.
    let log: Int
    let began: Micros
    var ends: Micros
    var application: Application?
    var operations = PersistentArray<Operation>()
    private(set) var failures: [Failure] = []
    var sessions = ProbeSessions()
    var tally = ProbeTally()

    init(_ specification: ProbeSpecification, log: Int, at time: Micros) {
        self.specification = specification
        self.log = log
        began = time
        ends = time + specification.duration
    }

    /// Whether the operation is sent again after a transient error.
    func retries(_ operation: Operation) -> Bool {
        connection(of: operation)?.retries(writes: operation.isWrite) ?? specification.retries
    }

    mutating func note(_ error: CommandError) -> Outcome {
        let failure = Failure(code: error.code, name: error.codeName, message: error.message)
        if let known = failures.firstIndex(where: { $0.code == error.code }) {
            if application != nil { failures[known] = failure }
        } else {
            failures.append(failure)
        }
        return .failure(code: error.code)
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(specification.name)
        application?.hash(into: &trace)
        trace.combine(UInt64(operations.count))
        for operation in operations {
            if case .ended(let outcome, let time) = operation.state {
                trace.combine(time)
                trace.combine(outcome == .success ? UInt64(1) : 0)
            }
        }
    }
}

/// Running totals of a probe's finished operations, for readers that cannot afford to visit all of them.
struct ProbeTally: Sendable {
    private(set) var successes: Int64 = 0
    private(set) var failures: Int64 = 0
    private(set) var staleReads: Int64 = 0
    /// The latency of the last successful operation.
    private(set) var lastLatency: Micros?

    mutating func add(_ operation: Probe.Operation, _ outcome: Probe.Outcome, at time: Micros) {
        if outcome == .success {
            successes += 1
            lastLatency = time - operation.started
        } else {
            failures += 1
        }
        if operation.staleness != nil { staleReads += 1 }
    }
}
