import BSON
import QueryLanguage
import ShardStorage

extension ReshardedData {
    private static let samplesPerChunk = 10

    /// The maximum number of split points for this many documents, regardless of how many distinct keys they have.
    var maxSplitPoints: Int { (totals.count + Self.samplesPerChunk - 1) / Self.samplesPerChunk }

    /// Adds split points until there are enough for `chunks`. Samples ten keys per chunk; uses every tenth and the
    /// last.
    /// Equal keys count once, so few documents or a frequent key leave too few points.
    func fill(_ points: inout Set<KeyBound>, chunks: Int) {
        guard points.count < chunks - 1 else { return }
        let samples = samples(min(totals.count, min(chunks, maxSplitPoints) * Self.samplesPerChunk))
        for start in stride(from: 0, to: samples.count, by: Self.samplesPerChunk) where points.count < chunks - 1 {
            let point = samples[min(start + Self.samplesPerChunk, samples.count) - 1]
            if pattern.globalMin < point, point < pattern.globalMax { points.insert(point) }
        }
    }

    /// The sorted keys of evenly spaced documents. The server samples at random instead.
    private func samples(_ count: Int) -> [KeyBound] {
        let all = max(1, totals.count)
        let range = pattern.keyRange(pattern.keySpace)
        var samples: [KeyBound] = []
        var before = 0
        for donor in donors {
            let documents = donor.stored.count
            let share = Self.part(before + documents, of: all, in: count) - Self.part(before, of: all, in: count)
            before += documents
            for number in 0..<share {
                let position = Self.part(2 * number + 1, of: 2 * share, in: documents)
                let key = donor.stored.key(at: position, of: range, keyIndex: donor.keyIndex)
                if let key, let bound = try? routed(key) { samples.append(bound) }
            }
        }
        return samples.sorted()
    }

    /// `total * part / whole` without overflow, for `part` up to `whole`.
    private static func part(_ part: Int, of whole: Int, in total: Int) -> Int {
        whole.dividingFullWidth(total.multipliedFullWidth(by: part)).quotient
    }

    /// Keys that divide the documents into parts of similar size. Fewer than `count` if there are too few different keys.
    func pointsBySize(_ count: Int) -> [KeyBound] {
        var samples: [KeyBound] = []
        let all = max(1, totals.bytes)
        for donor in donors {
            let share = (count + 1) * Self.samplesPerChunk
            let wanted = max(1, Int(Int64(share) * donor.stored.dataBytes / all))
            for number in 0..<wanted {
                let bytes = donor.stored.dataBytes * Int64(number) / Int64(wanted)
                let key = donor.stored.splitPoint(
                    keyIndex: donor.keyIndex, range: pattern.keyRange(pattern.keySpace), afterBytes: bytes)
                if let key, let bound = try? routed(key) { samples.append(bound) }
            }
        }
        samples.sort()
        var points: [KeyBound] = []
        func add(_ point: KeyBound) {
            guard point > pattern.globalMin, !points.contains(point) else { return }
            points.append(point)
        }
        for number in 1..<max(2, count + 1) where !samples.isEmpty {
            add(samples[samples.count * number / (count + 1)])
        }
        for sample in samples where points.count < count && sample != samples.first { add(sample) }
        return points
    }

    /// Converts a sampled index key to a bound. Its hashed field already contains the hash.
    private func routed(_ key: BSONDocument) throws(CommandError) -> KeyBound {
        try pattern.bound(pattern.restricting(key))
    }
}
