/// A copy-on-write B+tree of (key, record).
///
/// Branches store the number and size of the documents below each child, so that the totals of a key range are O(log n).
package struct IndexTree: Sendable {
    private var rootNode = IndexNode(.allocate(level: 0))
    private(set) var totals = DocumentTotals()

    package var count: Int { totals.count }

    /// Keeps all blocks alive.
    var root: IndexNode { rootNode }

    /// With `unique`, returns false and changes nothing if the key already exists.
    mutating func insert(_ entry: IndexEntry, unique: Bool) -> Bool {
        let block = ownedRoot()
        var outcome = Self.insert(entry, into: block, unique ? .check : .notRequired)
        if case .undecided = outcome {
            if containsAcrossBlocks(entry.key) { return false }
            outcome = Self.insert(entry, into: block, .checked)
        }
        switch outcome {
        case .placed: break
        case .split(let right): grow(right)
        case .duplicate, .undecided: return false
        }
        totals = totals + DocumentTotals(count: 1, bytes: entry.bytes)
        return true
    }

    /// Returns whether the entry existed.
    @discardableResult
    mutating func remove(_ key: IndexKey, record: Int64) -> Bool {
        guard let bytes = bytes(of: key, record: record) else { return false }
        Self.remove(key, record, bytes: bytes, from: ownedRoot())
        totals = totals - DocumentTotals(count: 1, bytes: bytes)
        while !rootNode.block.isLeaf, rootNode.block.used == 1 { rootNode = rootNode.block.children[0] }
        if rootNode.block.used == 0 { rootNode = IndexNode(.allocate(level: 0)) }
        return true
    }

    /// Changes the size of an entry's document.
    mutating func resize(_ key: IndexKey, record: Int64, to bytes: Int64) {
        guard let old = self.bytes(of: key, record: record), old != bytes else { return }
        let change = UInt64(bitPattern: bytes &- old)
        var block = ownedRoot()
        while !block.isLeaf {
            let index = block.childIndex(key, record)
            block.bytes[index] &+= change
            block = block.ownedChild(index)
        }
        block.bytes[block.lowerBound(key, record)] = UInt64(bitPattern: bytes)
        totals.bytes &+= bytes &- old
    }

    private mutating func ownedRoot() -> IndexBlock {
        if !isKnownUniquelyReferenced(&rootNode) { rootNode = IndexNode(copying: rootNode.block) }
        return rootNode.block
    }

    private mutating func grow(_ right: IndexNode) {
        let above = IndexNode(.allocate(level: rootNode.block.level + 1))
        for child in [rootNode, right] {
            above.block.insert(child.block.entry(at: 0), at: above.block.used, child: child)
        }
        rootNode = above
    }
}

extension IndexTree {
    private enum Uniqueness {
        case notRequired
        case check
        case checked
    }

    private enum Outcome {
        case placed
        /// The block was full; this is its new right sibling.
        case split(IndexNode)
        case duplicate
        /// The position is the start of a block, so that the previous one may end with an equal key. Nothing was changed.
        case undecided
    }

    /// Inserts below a uniquely referenced block.
    private static func insert(_ entry: IndexEntry, into block: IndexBlock, _ uniqueness: Uniqueness) -> Outcome {
        if block.isLeaf {
            let index: Int
            if case .check = uniqueness {
                index = block.lowerBound(entry.key, .min)
                if index < block.used, block.hasKey(entry.key, at: index) { return .duplicate }
                if index == 0 { return .undecided }
            } else {
                index = block.lowerBound(entry.key, entry.record)
            }
            return place(entry, at: index, in: block)
        }
        var record = entry.record
        if case .check = uniqueness { record = .max }
        let index = block.childIndex(entry.key, record)
        let outcome = insert(entry, into: block.ownedChild(index), uniqueness)
        switch outcome {
        case .placed:
            block.counts[index] &+= 1
            block.bytes[index] &+= UInt64(bitPattern: entry.bytes)
            return .placed
        case .split(let right):
            block.setTotals(block.child(index).totals, of: index)
            return place(right.block.entry(at: 0), at: index + 1, in: block, child: right)
        case .duplicate, .undecided:
            return outcome
        }
    }

    /// Inserts an entry or a child. A full block is split: at its end if keys arrive in order, otherwise in the middle.
    private static func place(
        _ entry: IndexEntry, at index: Int, in block: IndexBlock, child: IndexNode? = nil
    ) -> Outcome {
        if block.used < block.capacity {
            block.insert(entry, at: index, child: child)
            return .placed
        }
        let cut = index == block.used ? block.used - 1 : block.used / 2
        let right = block.split(at: cut)
        if index <= cut {
            block.insert(entry, at: index, child: child)
        } else {
            right.block.insert(entry, at: index - cut, child: child)
        }
        return .split(right)
    }

    private static func remove(_ key: IndexKey, _ record: Int64, bytes: Int64, from block: IndexBlock) {
        if block.isLeaf { return block.remove(at: block.lowerBound(key, record)) }
        let index = block.childIndex(key, record)
        let child = block.ownedChild(index)
        remove(key, record, bytes: bytes, from: child)
        block.counts[index] &-= 1
        block.bytes[index] &-= UInt64(bitPattern: bytes)
        if child.used == 0 {
            block.remove(at: index)
        } else if child.used < child.capacity / 4 {
            merge(around: index, in: block)
        }
    }

    /// Merges a nearly empty child with a sibling that has room for it.
    private static func merge(around index: Int, in block: IndexBlock) {
        guard block.used > 1 else { return }
        let left = index == 0 ? 0 : index - 1
        let room = block.child(left).capacity * 3 / 4
        guard block.child(left).used + block.child(left + 1).used <= room else { return }
        let target = block.ownedChild(left)
        let source = block.ownedChild(left + 1)
        // The key of a branch's child 0 may be stale. It moves to a later slot, where it must be a valid lower bound.
        if !source.isLeaf {
            source.setKey(block.key(at: left + 1), Int64(bitPattern: block.record[left + 1]), at: 0)
        }
        target.absorb(source)
        block.setTotals(target.totals, of: left)
        block.remove(at: left + 1)
    }
}
