import SimKernel

/// The connections from one application process to one server: bounded in number, checked out in FIFO order, and
/// reused.
///
/// Source: the drivers' specification of connection monitoring and pooling.
package struct ConnectionPool: Sendable, Hashable {
    let server: Int
    /// Incremented when the pool is cleared. Connections of an older generation are closed on check-in.
    private(set) var generation = 0
    /// While the server is unknown, no connections are checked out or created.
    private(set) var isPaused = true
    private(set) var connections: [Connection] = []
    /// The wait queue of requests, oldest first.
    package private(set) var waiting: [Int] = []
    private(set) var counts = Counts()

    struct Counts: Sendable, Hashable {
        var created: Int64 = 0
        var closed: Int64 = 0
        var checkedOut: Int64 = 0
        var checkOutsFailed: Int64 = 0
        var cleared: Int64 = 0
        var peakInUse = 0
        var peakQueueLength = 0
    }

    init(server: Int) { self.server = server }

    package var pending: Int { connections.lazy.filter(\.isPending).count }
    package var inUse: Int { connections.lazy.filter { if case .inUse = $0.state { true } else { false } }.count }
    package var idle: Int { connections.lazy.filter { if case .idle = $0.state { true } else { false } }.count }
    /// In-flight operations, by which a driver chooses between two servers.
    var load: Int { inUse + waiting.count }

    mutating func enqueue(_ request: Int) {
        waiting.append(request)
        counts.peakQueueLength = max(counts.peakQueueLength, waiting.count)
    }

    /// Removes a request from the wait queue. Returns false if it is not there.
    mutating func leaveQueue(_ request: Int) -> Bool {
        guard let place = waiting.firstIndex(of: request) else { return false }
        waiting.remove(at: place)
        counts.checkOutsFailed += 1
        return true
    }

    /// Pairs the most recently used connection with the oldest waiting request; nil if either is missing.
    mutating func checkOut(at now: Micros) -> (request: Int, connection: UInt32)? {
        guard !isPaused, let request = waiting.first else { return nil }
        var best: (place: Int, since: Micros)?
        for (place, connection) in connections.enumerated() {
            guard case .idle(let since) = connection.state, since >= best?.since ?? .min else { continue }
            best = (place, since)
        }
        guard let best else { return nil }
        waiting.removeFirst()
        connections[best.place].state = .inUse(request: request, since: now)
        counts.checkedOut += 1
        counts.peakInUse = max(counts.peakInUse, inUse)
        return (request, connections[best.place].id)
    }

    /// How many connections to open now, for waiting requests and to reach `minPoolSize`.
    func wanted(_ settings: PoolSettings) -> Int {
        guard !isPaused else { return 0 }
        let pending = pending
        let room = min(settings.maxConnecting - pending, settings.maxPoolSize - connections.count)
        let need = max(waiting.count - pending, settings.minPoolSize - connections.count)
        return max(0, min(room, need))
    }

    mutating func begin(_ id: UInt32) {
        connections.append(Connection(id: id, generation: generation))
        counts.created += 1
    }

    func connection(_ id: UInt32) -> Connection? { connections.first { $0.id == id } }

    /// Makes a new or returned connection idle. A stale one is closed instead, and the result is false.
    mutating func putIdle(_ id: UInt32, at now: Micros) -> Bool {
        guard let place = connections.firstIndex(where: { $0.id == id }) else { return false }
        guard connections[place].generation == generation else {
            remove(place)
            return false
        }
        connections[place].state = .idle(since: now)
        return true
    }

    mutating func close(_ id: UInt32) {
        if let place = connections.firstIndex(where: { $0.id == id }) { remove(place) }
    }

    private mutating func remove(_ place: Int) {
        connections.remove(at: place)
        counts.closed += 1
    }

    /// Closes connections that have been idle for `span`, and returns when the next one expires.
    mutating func closeIdle(after span: Micros, at now: Micros) -> (closed: [UInt32], next: Micros?) {
        var closed: [UInt32] = []
        var next: Micros?
        for connection in connections {
            guard case .idle(let since) = connection.state else { continue }
            if since + span <= now { closed.append(connection.id) } else { next = min(next ?? .max, since + span) }
        }
        for id in closed { close(id) }
        return (closed, next)
    }

    mutating func ready() { isPaused = false }

    mutating func pause() { isPaused = true }

    /// Clears the pool after a server error, and pauses it until the server is known again. Waiting requests fail.
    mutating func clear() -> (waiters: [Int], closed: [UInt32]) {
        generation += 1
        counts.cleared += 1
        isPaused = true
        let waiters = waiting
        counts.checkOutsFailed += Int64(waiters.count)
        waiting = []
        var closed: [UInt32] = []
        for connection in connections {
            if case .idle = connection.state { closed.append(connection.id) }
        }
        for id in closed { close(id) }
        return (waiters, closed)
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(UInt64(generation))
        trace.combine(UInt64(isPaused ? 1 : 0))
        trace.combine(UInt64(connections.count))
        trace.combine(UInt64(waiting.count))
        trace.combine(counts.checkedOut)
        trace.combine(counts.closed)
    }
}
