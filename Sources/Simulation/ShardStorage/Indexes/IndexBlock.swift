/// The memory of one block of an index's B+tree: up to 64 entries, or children with their smallest keys.
///
/// Branches directly above the leaves have up to 16 children, higher ones up to 64: copying a branch increments a
/// reference count per child, and after a snapshot scattered writes copy most of the lowest branches.
///
/// Each column is contiguous, and a branch stores the addresses of its children's memory as well as references, so that
/// a search touches few cache lines and no reference counts. In a branch the key of slot i is at most the smallest key
/// below child i; that of child 0 is never read. Valid as long as its `IndexNode` exists.
struct IndexBlock {
    private static let headerWords = 8

    private let words: UnsafeMutablePointer<UInt64>

    /// Level 0 is a leaf.
    static func allocate(level: Int) -> IndexBlock {
        let columns = level == 0 ? 4 : 7
        let memory = UnsafeMutablePointer<UInt64>.allocate(capacity: headerWords + columns * capacity(level))
        memory.initialize(repeating: 0, count: headerWords)
        memory[1] = UInt64(level)
        return IndexBlock(words: memory)
    }

    @inline(__always)
    private static func capacity(_ level: Int) -> Int { level == 1 ? 16 : 64 }

    private init(words: UnsafeMutablePointer<UInt64>) { self.words = words }

    func deallocate() {
        if !isLeaf {
            SharedNodes.prefetch(children, count: used)
            children.deinitialize(count: used)
        }
        tails?.deinitialize(count: used).deallocate()
        words.deallocate()
    }

    @inline(__always)
    var used: Int {
        get { Int(truncatingIfNeeded: words[0]) }
        nonmutating set { words[0] = UInt64(truncatingIfNeeded: newValue) }
    }

    /// The number of levels below this block; 0 for a leaf.
    @inline(__always) var level: Int { Int(truncatingIfNeeded: words[1]) }

    @inline(__always) var isLeaf: Bool { words[1] == 0 }

    @inline(__always) var capacity: Int { Self.capacity(level) }

    /// Tails of the keys; nil if no key of this block has ever had one.
    @inline(__always)
    var tails: UnsafeMutablePointer<[UInt8]?>? {
        get { UnsafeMutablePointer(bitPattern: UInt(truncatingIfNeeded: words[2])) }
        nonmutating set { words[2] = UInt64(UInt(bitPattern: newValue)) }
    }

    /// The number of columns of plain integers. A branch has one more column, for the references to its children.
    @inline(__always) var columnCount: Int { isLeaf ? 4 : 6 }

    @inline(__always)
    func column(_ index: Int) -> UnsafeMutablePointer<UInt64> { words + Self.headerWords + index * capacity }

    @inline(__always) var high: UnsafeMutablePointer<UInt64> { column(0) }
    @inline(__always) var low: UnsafeMutablePointer<UInt64> { column(1) }
    @inline(__always) var record: UnsafeMutablePointer<UInt64> { column(2) }
    /// In a leaf, the size of each document; in a branch, the total size below each child.
    @inline(__always) var bytes: UnsafeMutablePointer<UInt64> { column(3) }
    /// Entries below each child. This column and the following ones exist only in branches.
    @inline(__always) var counts: UnsafeMutablePointer<UInt64> { column(4) }
    @inline(__always) private var childWords: UnsafeMutablePointer<UInt64> { column(5) }

    @inline(__always)
    var children: UnsafeMutablePointer<IndexNode> {
        UnsafeMutableRawPointer(column(6)).assumingMemoryBound(to: IndexNode.self)
    }

    @inline(__always)
    func child(_ index: Int) -> IndexBlock {
        // The column contains addresses of existing blocks only.
        IndexBlock(words: UnsafeMutablePointer(bitPattern: UInt(childWords[index])).unsafelyUnwrapped)
    }

    /// Stores the address of the child's memory; must be called after each change of `children[index]`.
    @inline(__always)
    func noteChild(_ index: Int) { childWords[index] = UInt64(UInt(bitPattern: children[index].block.words)) }

    /// The child at `index` for writing, copied if it is shared. This block must be uniquely referenced.
    @inline(__always)
    func ownedChild(_ index: Int) -> IndexBlock {
        if !isKnownUniquelyReferenced(&children[index]) {
            children[index] = IndexNode(copying: children[index].block)
            noteChild(index)
        }
        return child(index)
    }

    func key(at index: Int) -> IndexKey { IndexKey(high: high[index], low: low[index], tail: tails?[index]) }

    func entry(at index: Int) -> IndexEntry {
        IndexEntry(
            key: key(at: index), record: Int64(bitPattern: record[index]), bytes: Int64(bitPattern: bytes[index]))
    }

    /// Entries and bytes in the whole block.
    var totals: DocumentTotals { totals(upTo: used) }

    /// Entries and bytes of the first `end` slots.
    func totals(upTo end: Int) -> DocumentTotals {
        var sizes: UInt64 = 0
        for index in 0..<end { sizes &+= bytes[index] }
        var entries = UInt64(truncatingIfNeeded: end)
        if !isLeaf {
            entries = 0
            for index in 0..<end { entries &+= counts[index] }
        }
        return DocumentTotals(count: Int(truncatingIfNeeded: entries), bytes: Int64(bitPattern: sizes))
    }
}

/// Owns a block's memory.
///
/// `@unchecked`, because a block is only written while it is uniquely referenced; a shared one is copied first.
final class IndexNode: @unchecked Sendable {
    let block: IndexBlock

    init(_ block: IndexBlock) { self.block = block }

    init(copying other: IndexBlock) {
        block = .allocate(level: other.level)
        block.append(copyOf: other)
    }

    deinit { block.deallocate() }
}
