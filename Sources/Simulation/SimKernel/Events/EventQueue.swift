/// Future events in order of virtual time, and of scheduling where times are equal.
///
/// A heap with four children per node, which has half the depth of a binary heap and keeps a node's children together in
/// memory. Scheduling and popping take O(log n). Events should be small enums without heap payload: they are moved, not referenced.
@usableFromInline
package struct EventQueue<Event: Sendable>: Sendable {
    @usableFromInline
    struct Entry: Sendable {
        @usableFromInline let time: Micros
        @usableFromInline let sequence: UInt64
        @usableFromInline let event: Event

        @inlinable
        init(time: Micros, sequence: UInt64, event: Event) {
            self.time = time
            self.sequence = sequence
            self.event = event
        }

        /// Time and sequence as one number, which is compared without a branch.
        @inlinable @inline(__always)
        var order: Int128 { Int128(truncatingIfNeeded: time) &<< 64 | Int128(truncatingIfNeeded: sequence) }

        @inlinable @inline(__always)
        func precedes(_ other: Entry) -> Bool { order < other.order }
    }

    /// An event that was the earliest when it was scheduled. It is usually popped next, without entering the heap.
    @usableFromInline var front: Entry?
    @usableFromInline var heap: [Entry] = []
    @usableFromInline var scheduled: UInt64 = 0

    @inlinable
    package init() {}

    @inlinable
    package var count: Int { heap.count + (front == nil ? 0 : 1) }

    @inlinable @inline(__always)
    package var nextTime: Micros? { front?.time ?? heap.first?.time }

    @inlinable
    package mutating func schedule(_ event: Event, at time: Micros) {
        let entry = Entry(time: time, sequence: scheduled, event: event)
        scheduled &+= 1
        if let nextTime, nextTime <= time { return push(entry) }
        if let front { push(front) }
        front = entry
    }

    @inlinable
    mutating func push(_ entry: Entry) {
        heap.append(entry)
        let last = heap.count - 1
        heap.withUnsafeMutableBufferPointer { heap in
            Self.rise(entry, from: last, in: heap)
        }
    }

    @inlinable
    package mutating func pop() -> (time: Micros, event: Event)? {
        if let first = front.take() { return (first.time, first.event) }
        guard let moved = heap.popLast() else { return nil }
        guard !heap.isEmpty else { return (moved.time, moved.event) }
        return heap.withUnsafeMutableBufferPointer { heap in
            let first = heap[0]
            Self.sink(moved, in: heap)
            return (first.time, first.event)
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
    static func sink(_ entry: Entry, in heap: UnsafeMutableBufferPointer<Entry>) {
        let count = heap.count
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
