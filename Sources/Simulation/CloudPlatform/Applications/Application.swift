import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// What makes a probe an application: it connects by a URI, and sends requests for the stored documents.
struct Application: Sendable {
    /// The application's part of a probe's operation, whose `key` is the index of a sampled document.
    struct Sent: Sendable, Hashable {
        /// The indices of its request and its connection.
        let request: Int16
        let connection: Int16
        /// The value of `$$next`, which is unique among all inserts.
        let serial: Int64
        /// The number of shards that a find asked.
        var shardsAsked: Int16 = 0
        /// The slot of the shard that stored an insert.
        var shard: Int16?
        var isRouted = false
        /// Whether a server has confirmed that it stored the write.
        var isAcknowledged = false
        var isKnownLost = false
    }

    /// A failed request, or a write that was found to be lost.
    struct Incident: Sendable {
        let time: Micros
        let operation: Int
    }

    let host: String
    var requests: [AppRequest]
    /// One for each start. A request keeps the one that it began with.
    var connections: [AppConnection]
    var failures = PersistentArray<Incident>()
    var losses = PersistentArray<Incident>()
    /// The operations before this index have been checked for a loss twice.
    var rechecked = 0

    static let limit = 8
    static let maxStarts = 1_000
    private static let maxNameBytes = 64

    var connection: AppConnection { connections[connections.count - 1] }

    static func name(in options: Options) throws(CommandError) -> String {
        let name = try options.required("name")
        guard name.utf8.count <= maxNameBytes, !name.utf8.contains(where: { $0 < 32 }) else {
            throw .badValue("app.start: a name must be one line of at most \(maxNameBytes) bytes.")
        }
        return name
    }

    func rate(ofWrites writes: Bool) -> Double {
        requests.reduce(0) { ($1.kind != .find) == writes ? $0 + $1.rate : $0 }
    }

    func hash(into trace: inout TraceHash) {
        trace.combine(connection.text)
        trace.combine(UInt64(connections.count))
        for request in requests { trace.combine(request.rate.bitPattern) }
    }
}
