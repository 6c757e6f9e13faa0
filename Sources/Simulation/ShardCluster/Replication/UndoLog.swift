import BSON
import ShardStorage

/// Reverts one change of a history.
struct UndoEntry: Sendable {
    enum Change: Sendable {
        case storage(StorageUndo)
        /// The collection before the change; nil if the shard did not store it.
        case collection(StoredCollection?)
    }

    /// The newest entry before the change.
    let after: OpTime
    let namespace: Namespace
    let change: Change

    fileprivate var bytes: Int64 {
        if case .storage(.restore(let document, at: _)) = change { Int64(document.bytes.count) + 64 } else { 64 }
    }

    func apply(to stored: inout StoredCollection?) {
        switch change {
        case .storage(let undo): stored?.undo(undo)
        case .collection(let old): stored = old
        }
    }
}

/// Undo entries of a history's newest changes, the oldest first. Copies share blocks of 256.
struct UndoLog: Sendable {
    private static let blockCount = 256

    private var blocks: [[UndoEntry]] = []
    private(set) var count = 0
    /// The size of the documents that it would restore.
    private(set) var bytes: Int64 = 0
    /// The oldest point that can be restored.
    private(set) var floor = OpTime.none

    /// Starts an empty log: nothing before `point` can be undone.
    mutating func begin(at point: OpTime) {
        self = UndoLog()
        floor = point
    }

    mutating func append(_ entry: UndoEntry) {
        if blocks.last.map({ $0.count >= Self.blockCount }) ?? true { blocks.append([]) }
        blocks[blocks.count - 1].append(entry)
        count += 1
        bytes += entry.bytes
    }

    /// Removes and returns the newest entry, if its change was made after `point`.
    mutating func popLast(behind point: OpTime) -> UndoEntry? {
        guard let last = blocks.last?.last, last.after >= point else { return nil }
        blocks[blocks.count - 1].removeLast()
        if blocks[blocks.count - 1].isEmpty { blocks.removeLast() }
        count -= 1
        bytes -= last.bytes
        return last
    }

    /// Entries of changes made after a point, the newest first.
    func forEach(behind point: OpTime, _ body: (UndoEntry) -> Void) {
        for block in blocks.reversed() {
            for entry in block.reversed() {
                if entry.after < point { return }
                body(entry)
            }
        }
    }

    /// Drops whole blocks that are not needed to restore a point or a later one.
    mutating func trim(before point: OpTime) {
        let old = blocks.prefix { $0.last.map { $0.after < point } ?? true }.count
        guard old > 0 else { return }
        floor = max(floor, point)
        for block in blocks[..<old] {
            count -= block.count
            bytes -= block.reduce(0) { $0 + $1.bytes }
        }
        blocks.removeSubrange(..<old)
    }
}
