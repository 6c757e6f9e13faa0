package import BSON
import SimKernel

/// The generated documents of one shard that a read has selected, in the order of its scan.
package struct BulkSelection {
    /// What a read needs of these documents. Nil fields mean the whole document.
    package enum Need {
        case all
        /// Those that can be among the first after a stable sort.
        case first(Int, sortedBy: Set<String>)
        /// The last ones of a collection scan.
        case last(Int)
        /// How many there are with each value of some fields, in order of first appearance. A value may be repeated.
        case counts(of: Set<String>?)
    }

    /// A document that represents `count` documents.
    package struct Entry {
        package let item: BulkStream.Item
        package var count = 1
        package var isPadded = true

        package var document: BSONDocument {
            item.run.shape.document(rank: item.place.rank, number: item.number, isPadded: isPadded)
        }
    }

    /// The same ranks of `repeats` batches, the first of which is in the run with this index.
    private typealias Slice = (run: Int, ranks: Range<Int64>, repeats: Int)

    /// Bounds the memory for counting by key. With more keys, the documents are read one by one.
    private static let maxCountedKeys = 1_000_000
    /// The same for the pairs of a run and an interval of keys.
    private static let maxSlices = 2_000_000

    private let runs: [BulkRun]
    /// Nil for a collection scan.
    private let order: BulkIndexing.Order?
    private let isReverse: Bool
    /// The selected ranks of each run that has some, how many ranks there are up to the end of each range, and their
    /// positions in a collection scan.
    private var blocks: [(run: Int, ranks: [Range<Int64>], ends: [Int], positions: Range<Int>)] = []

    package static func canSelect(_ keys: [Range<Int64>], in runs: [BulkRun]) -> Bool {
        guard keys.count > 8 else { return true }
        let slices = runs.reduce(0) { $0 + min($1.ranks.count, overlapping($1, keys).count) }
        WorkMeter.spend(min(slices, maxSlices) / 4)
        return slices <= maxSlices
    }

    private static func overlapping(_ run: BulkRun, _ keys: [Range<Int64>]) -> ArraySlice<Range<Int64>> {
        let rest = keys[keys.partitioningIndex { $0.upperBound > run.keys.lowerBound }...]
        return rest[..<rest.partitioningIndex { $0.lowerBound >= run.keys.upperBound }]
    }

    package init(_ runs: [BulkRun], keys: [Range<Int64>], order: BulkIndexing.Order?, isReverse: Bool) {
        self.runs = runs
        self.order = order
        self.isReverse = isReverse
        for (index, run) in runs.enumerated() {
            let ranks = Array(Self.overlapping(run, keys).lazy.map(run.ranks(withKeys:)).filter { !$0.isEmpty })
            let ends: [Int] = ranks.reduce(into: []) { $0.append(($0.last ?? 0) + $1.count) }
            if let width = ends.last { blocks.append((index, ranks, ends, count..<count + width * Int(run.repeats))) }
        }
    }

    package var count: Int { blocks.last?.positions.upperBound ?? 0 }

    package var selectedRuns: [BulkRun] { slices.compactMap { runs[$0.run].restricted(to: $0.ranks) } }

    /// The document at a position in the order of a collection scan.
    package subscript(position: Int) -> Entry {
        let block = blocks[blocks.partitioningIndex { $0.positions.upperBound > position }]
        let width = block.positions.count / Int(runs[block.run].repeats)
        let batch = (position - block.positions.lowerBound) / width
        let offset = (position - block.positions.lowerBound) % width
        let place = block.ends.partitioningIndex { $0 > offset }
        let rank = block.ranks[place].upperBound - Int64(block.ends[place] - offset)
        return Entry(item: item(run: block.run, batch: Int64(batch), rank: rank))
    }

    package func entries(_ need: Need) -> AnyIterator<Entry> { summary(need)?.makeIterator() ?? everyEntry }

    /// The entries that meet a need, computed when they are read; nil if it takes every document.
    package func summary(_ need: Need) -> AnySequence<Entry>? {
        switch need {
        case .first(let wanted, let fields) where wanted < count && dependence(of: fields) == .constant:
            return AnySequence { everyEntry.prefix(wanted).makeIterator() }
        case .last(let wanted) where wanted < count:
            let earlier = Entry(item: self[0].item, count: count - wanted)
            return AnySequence((count - wanted - 1..<count).lazy.map { $0 < earlier.count ? earlier : self[$0] })
        case .counts(let fields) where (!isReverse || fields == []) && dependence(of: fields) == .constant:
            return AnySequence { counted(slices) }
        case .counts(let fields) where !isReverse && dependence(of: fields) == .key:
            let merged = mergedSlices
            let keys = merged.reduce(0) {
                $0 + min($1.ranks.count, runs[$1.run].restricted(to: $1.ranks)?.keys.count ?? 0)
            }
            return keys > Self.maxCountedKeys ? nil : AnySequence { counted(merged.flatMap(splitByKey)) }
        default: return nil
        }
    }

    private func dependence(of fields: Set<String>?) -> BulkShape.Dependence {
        BulkShape.dependence(of: fields, keyedBy: runs[0].shape.field)
    }

    private func item(run index: Int, batch: Int64 = 0, rank: Int64) -> BulkStream.Item {
        let run = runs[index]
        return BulkStream.Item(
            run: run, place: BulkPosition(run: index, batch: batch, rank: rank), key: run.shape.key(ofRank: rank),
            number: run.number(rank: rank, batch: batch))
    }

    private var everyEntry: AnyIterator<Entry> {
        guard let order else { return AnyIterator((0..<count).lazy.map { self[$0] }.makeIterator()) }
        var stream = BulkStream(selectedRuns, order: order, within: .min..<(.max), reverse: isReverse)
        return AnyIterator { stream.next().map { Entry(item: $0) } }
    }

    private var slices: [Slice] {
        blocks.flatMap { block in block.ranks.map { (block.run, $0, Int(runs[block.run].repeats)) } }
    }

    /// Slices in which each rank of a shape occurs only once, in no particular order.
    private var mergedSlices: [Slice] {
        let ordered = order == nil ? slices : slices.sorted { runs[$0.run].firstNumber < runs[$1.run].firstNumber }
        return Dictionary(grouping: ordered) { runs[$0.run].shape }.values.flatMap { slices -> [Slice] in
            let cuts = Set(slices.flatMap { [$0.ranks.lowerBound, $0.ranks.upperBound] }).sorted()
            var merged: [Slice] = zip(cuts, cuts.dropFirst()).map { (0, $0..<$1, 0) }
            for slice in slices {
                let start = cuts.partitioningIndex { $0 >= slice.ranks.lowerBound }
                let end = cuts.partitioningIndex { $0 >= slice.ranks.upperBound }
                WorkMeter.spend((end - start) / 256)
                for place in start..<end {
                    if merged[place].repeats == 0 { merged[place].run = slice.run }
                    merged[place].repeats += slice.repeats
                }
            }
            return merged.filter { $0.repeats > 0 }
        }
    }

    private func splitByKey(_ slice: Slice) -> [Slice] {
        var parts: [Slice] = []
        var rank = slice.ranks.lowerBound
        while rank < slice.ranks.upperBound {
            let ranks = BulkWalk.group(of: rank, runs[slice.run], slice.ranks)
            parts.append((slice.run, ranks, slice.repeats))
            rank = ranks.upperBound
        }
        return parts
    }

    /// One entry for each slice, in the order of the scan.
    private func counted(_ slices: [Slice]) -> AnyIterator<Entry> {
        let positions = slices.map { slice -> (Int64, Int64) in
            let first = item(run: slice.run, rank: slice.ranks.lowerBound)
            return (order == nil ? Int64(slice.run) : order == .key ? first.key : 0, first.number)
        }
        var places = slices.indices.sorted { positions[$0] < positions[$1] }.makeIterator()
        return AnyIterator {
            guard let slice = places.next().map({ slices[$0] }) else { return nil }
            let first = item(run: slice.run, rank: slice.ranks.lowerBound)
            return Entry(item: first, count: slice.ranks.count * slice.repeats, isPadded: false)
        }
    }
}
