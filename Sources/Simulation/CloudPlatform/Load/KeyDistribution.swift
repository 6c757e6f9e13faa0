import BSON
import ShardCluster
package import ShardStorage
import SimKernel

/// The distribution of a load's shard keys. A batch is generated as a few `BulkBatch`es, never key by key.
package enum KeyDistribution: Sendable, Hashable {
    /// Every key of the interval is equally likely.
    case uniform(KeyInterval)
    /// Like `uniform`, but each batch begins at another key, so that small batches do not repeat the same keys.
    case random(KeyInterval)
    /// The key of rank r has a frequency proportional to 1/r^exponent, approximated by bands that double in width.
    case zipf(KeyInterval, exponent: Double)
    /// Consecutive keys from the interval's lower end, like a counter or a timestamp.
    case growing(KeyInterval)
    /// `share` of the documents use the `width` lowest keys; the rest are uniform over the interval.
    case hot(KeyInterval, share: Double, width: Int64)
}

/// Whole numbers from `low` to `high`, both included.
package struct KeyInterval: Sendable, Hashable {
    package let field: String
    package let low: Int64
    package let high: Int64

    /// At most 2^62, so that no sum of a key and a width can overflow.
    var width: Int64 { high - low + 1 }
}

extension KeyDistribution {
    var field: String {
        switch self {
        case .uniform(let keys), .random(let keys), .zipf(let keys, _), .growing(let keys), .hot(let keys, _, _):
            keys.field
        }
    }

    /// Splits a batch of `count` documents, numbered from `firstNumber`, into parts. Empty parts are omitted.
    package func batches(count: Int64, firstNumber: Int64, padBytes: Int32) -> [BulkBatch] {
        guard count > 0 else { return [] }
        var parts = Parts(firstNumber: firstNumber, padBytes: padBytes)
        switch self {
        case .uniform(let keys):
            parts.add(field: keys.field, low: keys.low, width: keys.width, count: count)
        case .random(let keys):
            var chance = Generator(seed: UInt64(truncatingIfNeeded: firstNumber))
            let offset = Int64(chance.below(UInt64(max(1, keys.width / count))))
            parts.add(field: keys.field, low: keys.low + offset, width: keys.width - offset, count: count)
        case .growing(let keys):
            parts.add(field: keys.field, low: keys.low &+ firstNumber % keys.width, width: count, count: count)
        case .hot(let keys, let share, let width):
            let hot = Int64((Double(count) * share).rounded())
            parts.add(field: keys.field, low: keys.low, width: min(width, keys.width), count: hot)
            parts.add(field: keys.field, low: keys.low, width: keys.width, count: count - hot)
        case .zipf(let keys, let exponent):
            for band in ZipfBands(width: keys.width, exponent: exponent).counts(of: count) {
                parts.add(field: keys.field, low: keys.low + band.offset, width: band.width, count: band.count)
            }
        }
        return parts.batches
    }

    private struct Parts {
        var firstNumber: Int64
        let padBytes: Int32
        var batches: [BulkBatch] = []

        mutating func add(field: String, low: Int64, width: Int64, count: Int64) {
            guard count > 0 else { return }
            batches.append(
                BulkBatch(
                    field: field, low: low, width: width, count: count, firstNumber: firstNumber, padBytes: padBytes))
            firstNumber += count
        }
    }
}

/// A Zipf distribution over `width` ranks, grouped into bands of ranks 1, 2-3, 4-7, 8-15 and so on.
///
/// A band's weight is the integral of r^-exponent from half a rank before its first to half a rank after its last. Keys
/// are uniform within a band. There are at most 62 bands.
struct ZipfBands {
    let width: Int64
    let exponent: Double

    struct Band {
        /// Ranks before the band.
        let offset: Int64
        let width: Int64
        let count: Int64
    }

    /// Divides `count` documents among the bands. The rounding remainder goes to the first band.
    func counts(of count: Int64) -> [Band] {
        var edges: [(offset: Int64, width: Int64, weight: Double)] = []
        var total = 0.0
        var offset: Int64 = 0
        while offset < width {
            let size = min(offset + 1, width - offset)
            let weight = mass(from: Double(offset) + 0.5, to: Double(offset + size) + 0.5)
            edges.append((offset, size, weight))
            total += weight
            offset += size
        }
        let counts = edges.map { Int64(Double(count) * $0.weight / total) }
        let rest = count - counts.reduce(0, +)
        return zip(edges, counts).enumerated().map { index, band in
            Band(offset: band.0.offset, width: band.0.width, count: band.1 + (index == 0 ? rest : 0))
        }
    }

    private func mass(from low: Double, to high: Double) -> Double {
        if exponent == 1 { return Arithmetic.log(high / low) }
        let power = 1 - exponent
        return (Arithmetic.pow(high, power) - Arithmetic.pow(low, power)) / power
    }
}
