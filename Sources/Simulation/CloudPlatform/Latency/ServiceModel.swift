import SimKernel

/// The constants of the latency model: how long a shard works on documents.
///
/// Calibrated together to match proof 07: 100 million documents through 2, 3 and 4 shards of M40 in about two hours,
/// with batches of 100,000 taking a few seconds each. Docs/reference/Models.md lists the parts.
package enum ServiceModel {
    /// The sustained insert rate of small documents with `_id` and one more index, at `referenceDocuments` per shard.
    package static let insertsPerSecondPerVCPU = 6_000.0

    /// The size of a shard at which the rate above holds.
    package static let referenceDocuments = 1_048_576.0

    /// The cost of a read by shard key relative to an insert: it needs no journal, replication or index writes.
    package static let readCost = 0.4

    /// The document size that the insert rate assumes. Each further `bytesPerInsert` bytes cost one more insert.
    package static let includedBytes = 256.0
    package static let bytesPerInsert = 1_024.0

    /// The time for a driver on the reference host and a router to build, send and route one document.
    package static let clientSecondsPerDocument = 35e-6

    /// Documents in one insert command of a load's batch, as proof 07 sends them.
    package static let subInsert: Int64 = 10_000

    /// A round trip within a region, with the majority's acknowledgement.
    package static let roundTripSeconds = 0.004

    /// The part of that round trip spent waiting for a secondary's acknowledgement.
    package static let majoritySeconds = 0.001_5

    /// A round trip from a host in another region, a mean over AWS' regions.
    package static let crossRegionRoundTripSeconds = 0.090

    /// During a chunk migration, cloning uses some of the donor's and recipient's vCPUs.
    package static let migrationSlowdown = 1.5

    /// The share of a shard's capacity that a resharding or an index build takes from loads.
    package static let maintenanceShare = 0.3

    /// The standard deviation of the logarithm of a shard's time for one sub-insert, which models stragglers.
    package static let stragglerDeviation = 0.12

    /// The same for a whole batch's work, which models noisy neighbours, checkpoints and thread scheduling.
    package static let batchDeviation = 0.06

    /// The sustained inserts per second of a shard of this tier that holds `documents`.
    package static func insertRate(_ tier: Tier, documents: Int64) -> Double {
        insertsPerSecondPerVCPU * Double(tier.vCPUs) / depth(documents: documents)
    }

    /// The cost of an index lookup relative to `referenceDocuments`. It grows logarithmically, like a B-tree's depth.
    package static func depth(documents: Int64) -> Double {
        let floor = 65_536.0
        return Arithmetic.log(max(Double(documents), floor)) / Arithmetic.log(referenceDocuments)
    }

    /// The cost factor for a document of this size.
    package static func length(documentBytes: Double) -> Double {
        1 + max(0, documentBytes - includedBytes) / bytesPerInsert
    }
}
