/// A quantity that a scene scales to a fixed space. All frames of a playback use the same extent for it, so that
/// something that grows in the sandbox never shrinks in the picture. A try also keeps the extents of earlier tries.
package enum Scale: Sendable, Hashable {
    case timeSpan, requestTime, batchTime
    case shardDocuments, totalDocuments
    /// The number of writes per log cell: while all logs agree, and while one has diverged.
    case logCell, divergedLogCell
    case cache, nodeSize, demand, throughput, examined
}
