import BSON
import SimKernel

/// A driver's session pool: a write checks out an unused session and returns it with its answer.
struct ProbeSessions: Sendable {
    struct Transaction: Sendable, Hashable {
        /// The session's index in the pool.
        let session: Int
        let number: Int64
    }

    private var ids: [BSONBinary] = []
    private var numbers: [Int64] = []
    private var free: [Int] = []

    mutating func begin(_ generator: inout Generator) -> Transaction {
        let session = free.popLast() ?? add(&generator)
        numbers[session] += 1
        return Transaction(session: session, number: numbers[session])
    }

    /// Returns a session to the pool. Not called for an unanswered write, which may still take effect.
    mutating func end(_ transaction: Transaction) { free.append(transaction.session) }

    func fields(_ transaction: Transaction) -> BSONDocument {
        ["lsid": ["id": .binary(ids[transaction.session])], "txnNumber": .int64(transaction.number)]
    }

    private mutating func add(_ generator: inout Generator) -> Int {
        ids.append(.uuid(generator.next(), generator.next()))
        numbers.append(0)
        return ids.count - 1
    }
}
