/// The order of an `EventQueue`. It is not generic, so that unoptimised callers also get specialised code.
///
/// Each node has four children, which halves the depth of a binary heap and keeps them together in memory.
@usableFromInline
struct EventHeap: Sendable {
    @usableFromInline
    struct Entry: Sendable {
        @usableFromInline let time: Micros
        @usableFromInline let sequence: UInt64
        @usableFromInline let slot: Int

        @inlinable
        init(time: Micros, sequence: UInt64, slot: Int) {
            self.time = time
            self.sequence = sequence
            self.slot = slot
        }

        /// Time and sequence as one number, which is compared without a branch.
        @inlinable @inline(__always)
        var order: Int128 { Int128(truncatingIfNeeded: time) &<< 64 | Int128(truncatingIfNeeded: sequence) }

        @inlinable @inline(__always)
        func precedes(_ other: Entry) -> Bool { order < other.order }
    }

    /// The first `count` entries are the heap. The others hold the free slots.
    @usableFromInline var entries: [Entry] = []
    @usableFromInline var count: Int = 0

    @inlinable
    init() {}

    @inlinable @inline(__always)
    var nextTime: Micros? { count == 0 ? nil : entries[0].time }

    /// Returns the slot for the event: a free one, or else the next new one.
    @inlinable @inline(__always)
    mutating func push(time: Micros, sequence: UInt64) -> Int {
        let last = count
        let entry = Entry(time: time, sequence: sequence, slot: last < entries.count ? entries[last].slot : last)
        if last == entries.count { entries.append(entry) }
        count += 1
        entries.withUnsafeMutableBufferPointer { Self.rise(entry, from: last, in: $0) }
        return entry.slot
    }

    @inlinable @inline(__always)
    mutating func pop() -> Entry? {
        guard count > 0 else { return nil }
        count -= 1
        return entries.withUnsafeMutableBufferPointer { [count] heap in
            let first = heap[0]
            if count > 0 { Self.sink(heap[count], in: heap, count: count) }
            heap[count] = first
            return first
        }
    }

    /// Moves parents down until `entry` fits.
    @inlinable @inline(__always)
    static func rise(_ entry: Entry, from start: Int, in heap: UnsafeMutableBufferPointer<Entry>) {
        var hole = start
        while hole > 0 {
            let parent = (hole &- 1) >> 2
            guard entry.precedes(heap[parent]) else { break }
            heap[hole] = heap[parent]
            hole = parent
        }
        heap[hole] = entry
    }

    /// Moves the earliest child up at each level, then lets `entry` rise from the leaf. An entry from the heap's end nearly
    /// always belongs near a leaf, so comparing it on the way down would be wasted.
    @inlinable
    static func sink(_ entry: Entry, in heap: UnsafeMutableBufferPointer<Entry>, count: Int) {
        var hole = 0
        while true {
            let child = (hole << 2) &+ 1
            guard child < count else { break }
            var (earliest, order) = (child, heap[child].order)
            let end = min(child &+ 4, count)
            var other = child &+ 1
            while other < end {
                if heap[other].order < order { (earliest, order) = (other, heap[other].order) }
                other &+= 1
            }
            heap[hole] = heap[earliest]
            hole = earliest
        }
        rise(entry, from: hole, in: heap)
    }
}
