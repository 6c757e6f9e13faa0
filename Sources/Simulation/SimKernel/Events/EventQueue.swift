/// Future events in order of virtual time, and of scheduling where times are equal.
///
/// Scheduling and popping take O(log n). Events should be small enums without heap payload, because a popped event
/// stays in its slot until the slot is reused.
@usableFromInline
package struct EventQueue<Event: Sendable>: Sendable {
    @usableFromInline var heap = EventHeap()
    /// An event that was the earliest when it was scheduled. It is usually popped next, without entering the heap.
    @usableFromInline var front: Event?
    @usableFromInline var frontTime: Micros?
    @usableFromInline var frontSequence: UInt64 = 0
    /// The events in the heap, by slot.
    @usableFromInline var events: [Event] = []
    @usableFromInline var scheduled: UInt64 = 0

    @inlinable
    package init() {}

    @inlinable
    package var count: Int { heap.count + (frontTime == nil ? 0 : 1) }

    @inlinable @inline(__always)
    package var nextTime: Micros? { frontTime ?? heap.nextTime }

    @inlinable
    package mutating func schedule(_ event: Event, at time: Micros) {
        scheduled &+= 1
        if let nextTime, nextTime <= time { return push(event, at: time, sequence: scheduled) }
        if let frontTime, let front { push(front, at: frontTime, sequence: frontSequence) }
        front = event
        frontTime = time
        frontSequence = scheduled
    }

    @inlinable
    mutating func push(_ event: Event, at time: Micros, sequence: UInt64) {
        let slot = heap.push(time: time, sequence: sequence)
        if slot == events.count { events.append(event) } else { events[slot] = event }
    }

    @inlinable
    package mutating func pop() -> (time: Micros, event: Event)? {
        if let time = frontTime.take(), let front { return (time, front) }
        guard let first = heap.pop() else { return nil }
        return (first.time, events[first.slot])
    }
}
