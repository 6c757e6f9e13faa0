/// An array in blocks of bounded size. The first write after a copy copies one block, and at most the list of blocks.
///
/// Appending and reading by index take constant time.
@usableFromInline
package struct PersistentArray<Element: Sendable>: Sendable, RandomAccessCollection {
    /// Elements per block.
    @inlinable package static var blockCount: Int { 256 }

    /// Full blocks.
    @usableFromInline var blocks: [[Element]] = []
    /// The last block, which is empty only if the array is. It is kept apart so that appending touches less memory.
    @usableFromInline var tail: [Element] = []
    @usableFromInline var tailStart = 0

    @inlinable package var count: Int { tailStart + tail.count }

    @inlinable
    package init() {}

    @inlinable
    package init(_ elements: some Sequence<Element>) {
        for element in elements { append(element) }
    }

    @inlinable package var startIndex: Int { 0 }
    @inlinable package var endIndex: Int { count }

    @inlinable package var last: Element? { tail.last }

    @inlinable
    package subscript(position: Int) -> Element {
        get {
            position >= tailStart
                ? tail[position - tailStart] : blocks[position / Self.blockCount][position % Self.blockCount]
        }
        _modify {
            if position >= tailStart {
                yield &tail[position - tailStart]
            } else {
                yield &blocks[position / Self.blockCount][position % Self.blockCount]
            }
        }
    }

    @inlinable
    package mutating func append(_ element: Element) {
        if tail.count == Self.blockCount {
            blocks.append(tail)
            tail = []
            tailStart += Self.blockCount
        }
        tail.append(element)
    }

    package mutating func removeAll() { self = Self() }
}

extension PersistentArray: Equatable where Element: Equatable {
    @inlinable
    package static func == (left: Self, right: Self) -> Bool { left.elementsEqual(right) }
}

extension PersistentArray: Hashable where Element: Hashable {
    @inlinable
    package func hash(into hasher: inout Hasher) {
        hasher.combine(count)
        for element in self { hasher.combine(element) }
    }
}
