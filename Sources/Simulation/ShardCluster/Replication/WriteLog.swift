package import BSON
import QueryLanguage
import SimKernel

/// The latest write commands of the shell and of drivers, for `cluster.writes()`.
///
/// It has no effect on the simulation and is not part of any hash.
package struct WriteLog: Sendable {
    package enum Visibility: Sendable {
        case visible
        /// Learners must not see the write, because the lab's code made it for a hidden case.
        case checksOnly
        case unrecorded
    }

    fileprivate enum Outcome: String, Sendable {
        case waiting, acknowledged, unacknowledged, timedOut, failed
    }

    fileprivate struct Entry: Sendable {
        let time: Micros
        let command: String
        let database: String
        let collection: String?
        let down: [String]
        let isHidden: Bool
        var isInTransaction = false
        var concern: WriteConcern?
        var outcome = Outcome.waiting
        var code: Int64?
        /// Empty on the fast path, where every member has the write at once.
        var written: [OperationContext.Written] = []
    }

    package static let limit = 1_000
    /// A write after a snapshot copies only the last block.
    private static let blockSize = 20

    /// It applies to the shell's commands. Those of drivers are always visible.
    package var shellVisibility = Visibility.visible
    private var fullBlocks: [[Entry]] = []
    private var lastBlock: [Entry] = []
    /// The number of writes before `lastBlock`, including those that were dropped.
    private var earlierCount = 0
    /// The number of each write that has no reply yet.
    private var waiting: [OperationID: Int] = [:]

    fileprivate var entries: [Entry] { (fullBlocks.joined() + lastBlock).suffix(Self.limit) }

    package mutating func removeAll() {
        earlierCount += lastBlock.count
        fullBlocks = []
        lastBlock = []
        waiting = [:]
    }

    /// Returns the write's number.
    fileprivate mutating func append(_ entry: consuming Entry) -> Int {
        if lastBlock.count == Self.blockSize {
            if fullBlocks.count == Self.limit / Self.blockSize { fullBlocks.removeFirst() }
            fullBlocks.append(lastBlock)
            earlierCount += Self.blockSize
            lastBlock = []
            lastBlock.reserveCapacity(Self.blockSize)
        }
        lastBlock.append(entry)
        return earlierCount + lastBlock.count - 1
    }

    /// Does nothing if the write has been dropped.
    fileprivate mutating func update(_ number: Int, with change: (inout Entry) -> Void) {
        guard number < earlierCount else { return change(&lastBlock[number - earlierCount]) }
        let index = number - earlierCount + fullBlocks.count * Self.blockSize
        if index >= 0 { change(&fullBlocks[index / Self.blockSize][index % Self.blockSize]) }
    }

    mutating func note(_ outcome: CommandOutcome, of number: Int) {
        switch outcome {
        case .reply(let reply, _): update(number) { $0.finish(with: reply) }
        case .waiting(let operation): waiting[operation] = number
        }
    }

    mutating func note(_ reply: BSONDocument, to operation: OperationID) {
        guard !waiting.isEmpty, let number = waiting.removeValue(forKey: operation) else { return }
        update(number) { $0.finish(with: reply) }
    }

    /// A write that has changed nothing waits for an entry from before `start`, which is not its own.
    mutating func note(_ written: [OperationContext.Written], of number: Int, after start: BSONTimestamp) {
        update(number) { $0.written = written.filter { start < $0.point.timestamp } }
    }
}

extension WriteLog.Entry {
    fileprivate mutating func finish(with reply: BSONDocument) {
        guard let error = Self.error(in: reply) else {
            outcome = concern?.acknowledgement == .nodes(0) ? .unacknowledged : .acknowledged
            return
        }
        code = error["code"]?.int64
        let timeouts = [ErrorCode.writeConcernFailed, .maxTimeMSExpired, .networkTimeout]
        outcome = timeouts.contains { Int64($0.number) == code } ? .timedOut : .failed
    }

    private static func error(in reply: BSONDocument) -> BSONDocument? {
        guard reply["ok"]?.truthy ?? false else { return reply }
        if let error = reply["writeErrors"]?.array?.first?.document { return error }
        // bulkWrite reports its errors in a cursor.
        if let results = reply["cursor"]?.document?["firstBatch"]?.array,
            let error = results.compactMap(\.document).first(where: { $0["code"] != nil })
        {
            return error
        }
        return reply["writeConcernError"]?.document
    }
}

extension Cluster {
    /// Adds a command to the log if it is a client's write, and returns its number.
    mutating func logWrite(_ request: CommandRequest) -> Int? {
        guard !request.client.isSimulated, isWrite(request) else { return nil }
        let visibility = request.client == .shell ? writeLog.shellVisibility : .visible
        guard visibility != .unrecorded else { return nil }
        let output = Self.output(of: request)
        let target = output?.document?["coll"] ?? output ?? request.target
        return writeLog.append(
            WriteLog.Entry(
                time: now, command: request.name, database: output?.document?["db"]?.string ?? request.database,
                collection: target.string,
                down: disturbedSets == 0 ? [] : downMembers, isHidden: visibility == .checksOnly))
    }

    func isWrite(_ request: borrowing CommandRequest) -> Bool {
        if request.traits.contains(.changesDocuments) || request.name == "commitTransaction" { return true }
        return Self.output(of: request) != nil
    }

    /// The collection of a final `$out` or `$merge`: a name, or `{ db, coll }`.
    private static func output(of request: borrowing CommandRequest) -> BSONValue? {
        guard request.name == "aggregate", request.document["explain"] == nil,
            let stage = request.document["pipeline"]?.array?.last?.document
        else { return nil }
        return stage["$out"] ?? stage["$merge"]?.document?["into"] ?? stage["$merge"]
    }

    /// Call it once the cluster's default has been applied to the request.
    mutating func logConcern(of request: CommandRequest, number: Int) {
        if request.session?.isTransaction ?? false, request.traits.contains(.changesDocuments) {
            return writeLog.update(number) { $0.isInTransaction = true }
        }
        var concern = request.writeConcern
        concern.acknowledgement = concern.acknowledgement ?? implicitAcknowledgement(at: request.node)
        writeLog.update(number) { $0.concern = concern }
    }

    private func implicitAcknowledgement(at node: NodeAddress) -> WriteConcern.Acknowledgement {
        switch node {
        case .primary(let shard), .member(let shard, _):
            shards[shard.slot].isStandalone ? .nodes(1) : shards[shard.slot].replicaSet.defaultAcknowledgement
        default: .majority
        }
    }

    private var downMembers: [String] {
        shards.indices.filter { shards[$0].state != .removed }.flatMap { slot in
            shards[slot].replicaSet.members.filter { $0.isDown && $0.isConfigured }.map(\.host)
        }
    }

    /// The logged writes, the oldest first.
    package func writeDocuments(includingHidden: Bool) -> [BSONDocument] {
        writeLog.entries.filter { includingHidden || !$0.isHidden }.map { entry in
            [
                "ts": .date(VirtualDate.ms(entry.time)), "command": .string(entry.command),
                "namespace": entry.collection.map { .string("\(entry.database).\($0)") } ?? .null,
                "writeConcern": entry.concern.map(Self.summary) ?? .null,
                "inTransaction": .bool(entry.isInTransaction), "outcome": .string(entry.outcome.rawValue),
                "code": entry.code.map(BSONValue.int64) ?? .null, "down": .array(entry.down.map(BSONValue.string)),
                "rolledBack": .bool(entry.written.contains(where: isRolledBack)),
            ]
        }
    }

    private static func summary(of concern: WriteConcern) -> BSONValue {
        let document = concern.document
        return ["w": document["w"] ?? .null, "j": document["j"] ?? .null, "wtimeout": document["wtimeout"] ?? .null]
    }

    private func isRolledBack(_ write: OperationContext.Written) -> Bool {
        let point = write.point
        return self[write.shard].rollbacks.contains { rollback in
            // An entry of an earlier term may belong to the surviving history instead.
            rollback.commonPoint < point && point <= rollback.top
                && (point.term == rollback.top.term || !self[write.shard].history.mayContain(point))
        }
    }
}
