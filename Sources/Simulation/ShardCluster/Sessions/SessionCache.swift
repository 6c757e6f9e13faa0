import SimKernel

/// The sessions that clients have used lately, as servers keep them in memory.
struct SessionCache: Sendable {
    private var lastUse: [SessionID: Micros] = [:]

    /// At this many sessions, new ones are not cached until others expire.
    private static let limit = 10_000

    mutating func use(_ session: SessionID, at now: Micros) {
        if lastUse.count >= Self.limit, lastUse[session] == nil {
            lastUse = lastUse.filter { now - $0.value <= SessionTable.timeout }
            if lastUse.count >= Self.limit { return }
        }
        lastUse[session] = now
    }

    mutating func end(_ session: SessionID) { lastUse[session] = nil }

    /// The sessions that have not timed out.
    func sessions(at now: Micros) -> [(id: SessionID, lastUse: Micros)] {
        lastUse.filter { now - $0.value <= SessionTable.timeout }.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }
}
