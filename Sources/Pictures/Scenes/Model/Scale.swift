/// A quantity that a scene scales to a fixed space. All frames of a playback use the same extent for it, so that
/// something that grows in the sandbox never shrinks in the picture. A try also keeps the extents of earlier tries.
package enum Scale: Sendable, Hashable {
    case timeSpan, requestTime, batchTime
    case shardDocuments, totalDocuments
    /// The number of writes per log cell: while all logs agree, and while one has diverged.
    case logCell, divergedLogCell
    case cache, nodeSize, demand, throughput, examined

    /// On a longer axis than this multiple of what they need, the bars of requests are too small to read.
    private static let maxRequestStretch: Double = 10

    /// The size of a log's cells is not a maximum, so that of one try may not fit another.
    package var isKeptAcrossTries: Bool { self != .logCell && self != .divergedLogCell }

    /// The extent to draw with, if other frames or tries use `shared`.
    package func extent(needed: Double, shared: Double) -> Double {
        self == .requestTime && shared > needed * Self.maxRequestStretch ? needed : max(needed, shared)
    }
}
