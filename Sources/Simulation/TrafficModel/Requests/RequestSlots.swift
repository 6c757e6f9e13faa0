import SimKernel

/// One attempt of a request in flight, stored in a reusable slot.
struct TrafficRequest: Sendable {
    enum State: UInt8, Sendable {
        case free
        /// On its way to the balancer.
        case travelling
        /// In a server's queue.
        case queued
        /// Being served.
        case inService
        /// Its server is waiting for the session store.
        case awaitingStore
        /// Its server is waiting for calls to other services.
        case awaitingCalls
        /// In a service's message queue.
        case published
        /// A cache miss that waits for another one's call. It is never sent.
        case coalesced
        /// The answer is on its way.
        case returning
        /// Waiting to be sent again.
        case backingOff
    }

    enum Kind: UInt8, Sendable {
        /// A client waits for it.
        case call
        /// Its client has given up on it, but its server does not know.
        case orphan
        /// A balancer's health check.
        case check
        /// A server's read from the session store.
        case storeRead
    }

    static let none: Int32 = -1

    /// The scheduled send time. `started` is later only if the client was delayed.
    var intended: Micros = 0
    /// When its first attempt was sent.
    var started: Micros = 0
    /// When this attempt was sent.
    var sentAt: Micros = 0
    /// When it arrived at its server.
    var enqueued: Micros = 0
    /// Incremented whenever the slot is freed, so that events for an earlier request are ignored.
    var generation: UInt32 = 0
    var client: Int32 = none
    var user: Int32 = none
    var server: Int32 = none
    /// The next request in the server's queue, or the next free slot.
    var next: Int32 = none
    /// Neighbours among the client's requests, in the order of their deadlines.
    var older: Int32 = none
    var newer: Int32 = none
    /// The request whose server waits for this one, and its generation.
    var parent: Int32 = none
    var parentGeneration: UInt32 = 0
    /// The key that caches look up, which is passed down all calls.
    var key: Int32 = none
    /// For a health check: its balancer's epoch when it was sent.
    var checkEpoch: Int32 = 0
    /// For a message: the service whose queue it goes to; otherwise -1.
    var consumer: Int16 = -1
    /// While it is `awaitingCalls`: how many have not ended, and the position of the next among its service's calls.
    var pendingCalls: Int16 = 0
    var nextCall: UInt8 = 0
    /// Whether other cache misses can wait for this call.
    var isFetch = false
    /// Whether it is a message that a queue has accepted. It then has no deadline, and bypasses the breaker.
    var isDetached = false
    /// The balancer that it was sent to.
    var balancer: Int16 = -1
    /// The server pool that counts it as open; -1 if none does.
    var pool: Int16 = -1
    /// An index into `TrafficWorld.paths`.
    var path: Int16 = 0
    /// An index into its client's endpoints.
    var endpoint: Int16 = 0
    var attempt: UInt8 = 1
    var kind: Kind = .call
    var state: State = .free
    var outcome: Outcome = .ok
}

/// All requests in flight, in an array with a free list, so that a request needs no allocation.
struct RequestSlots: Sendable {
    /// The maximum number of requests in flight.
    static let limit = 200_000

    var slots: [TrafficRequest] = []
    private var firstFree = TrafficRequest.none
    private(set) var used = 0

    /// Takes a free slot; nil if the limit is reached.
    @inline(__always)
    mutating func take() -> Int32? {
        if firstFree >= 0 {
            let slot = firstFree
            firstFree = slots[Int(slot)].next
            slots[Int(slot)].next = TrafficRequest.none
            used &+= 1
            return slot
        }
        guard slots.count < Self.limit else { return nil }
        slots.append(TrafficRequest())
        used &+= 1
        return Int32(slots.count &- 1)
    }

    /// Takes a free slot, and fills it with a copy of a request.
    @inline(__always)
    mutating func take(copying request: TrafficRequest) -> Int32? {
        guard let slot = take() else { return nil }
        var copy: TrafficRequest = request
        copy.generation = slots[Int(slot)].generation
        slots[Int(slot)] = copy
        return slot
    }

    @inline(__always)
    mutating func give(back slot: Int32) {
        update(&slots[Int(slot)]) { [firstFree] in
            $0.state = .free
            $0.generation &+= 1
            $0.next = firstFree
            $0.server = TrafficRequest.none
            $0.pool = -1
            $0.consumer = -1
            $0.isDetached = false
        }
        firstFree = slot
        used &-= 1
    }

    /// Whether an event scheduled for `generation` still applies to the slot.
    @inline(__always)
    func holds(_ slot: Int32, _ generation: UInt32) -> Bool { slots[Int(slot)].generation == generation }

    @inline(__always)
    subscript(slot: Int32) -> TrafficRequest {
        get { slots[Int(slot)] }
        _modify { yield &slots[Int(slot)] }
    }
}
