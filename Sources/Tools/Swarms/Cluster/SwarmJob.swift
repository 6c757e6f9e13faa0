import BSON
import ShardCluster
import SimKernel

/// What a client is doing; sent again where a driver would retry it.
struct SwarmJob: Sendable {
    enum Kind: Sendable {
        /// Writes values that no other job writes.
        case write([RegisterValue])
        case erase(keys: [Int])
        case read(key: Int, level: ReadConcern.Level, mode: ReadPreference.Mode)
        /// Adds one to each counter and appends a token to its log, which reveals lost and doubled increments.
        case increment([CounterMark])
        case insert(items: [Int])
        case remove([Removal])
        /// A transaction over two accounts.
        case transfer(token: Int, stage: TransferStage)
        /// Reads all accounts from one snapshot.
        case audit
    }

    struct RegisterValue: Sendable {
        let key: Int
        let value: Int64
    }

    struct CounterMark: Sendable {
        let key: Int
        let token: Int
    }

    struct Removal: Sendable {
        let item: Int
        /// Whether its insert had been acknowledged by a majority. If so, it must be gone afterwards, whatever the
        /// delete reports.
        let wasInserted: Bool
    }

    enum TransferStage: Sendable {
        case take, give, commit, abort
    }

    enum Concern: Sendable {
        /// No write concern is given; the default is majority.
        case implicit
        case majority(timeout: Int32)
        case one

        var isMajority: Bool { if case .one = self { false } else { true } }
    }

    var kind: Kind
    var concern = Concern.implicit
    /// Whether a batch ends at its first error.
    var isOrdered = true
    /// The `txnNumber` of a retryable write or a transaction.
    var number: Int64?
    /// When it was first sent.
    let startedAt: Micros
    var attempts = 1

    static let maximumAttempts = 4

    /// The number of statements or documents, as a server's opcounters count them.
    var operations: Int {
        switch kind {
        case .write(let values): values.count
        case .erase(let keys): keys.count
        case .increment(let marks): marks.count
        case .insert(let items): items.count
        case .remove(let removals): removals.count
        case .transfer: 2
        case .read, .audit: 1
        }
    }

    var namespace: Namespace {
        switch kind {
        case .write, .erase, .read: Swarm.registers
        case .increment: Swarm.counters
        case .insert, .remove: Swarm.items
        case .transfer, .audit: Swarm.accounts
        }
    }
}

/// What a reply says about the job's success.
enum SwarmOutcome: Sendable, Hashable {
    case acknowledged
    case failed(code: Int64)

    init(_ reply: BSONDocument) {
        if reply["ok"]?.double != 1 {
            self = .failed(code: reply["code"]?.int64 ?? -1)
        } else if let error = reply["writeErrors"]?.array?.first?.document {
            self = .failed(code: error["code"]?.int64 ?? -1)
        } else if let error = reply["writeConcernError"]?.document {
            self = .failed(code: error["code"]?.int64 ?? -1)
        } else {
            self = .acknowledged
        }
    }

    var isRetryable: Bool {
        guard case .failed(let code) = self else { return false }
        return RetryableErrors.persistentClientCodes.contains(Int32(truncatingIfNeeded: code))
    }
}
