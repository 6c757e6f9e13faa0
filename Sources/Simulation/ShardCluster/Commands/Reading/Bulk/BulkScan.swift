import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// A scan of one shard that tests each interval of generated keys once, instead of each document.
///
/// Its results, their order and the number of examined documents are those of the ordinary scan.
struct BulkScan {
    /// Receives a document, and the number of documents that it represents.
    typealias Receiver = (RecordID?, BSONDocument, Int) throws(CommandError) -> Bool

    /// Which generated documents the scan passes on: all that it fetches, the matches, or the matches without orphans.
    enum Output {
        case fetched, matching, owned
    }

    let selection: BulkSelection
    private let stored: StoredCollection
    private let output: Output
    private let index: (scan: IndexScan, definition: IndexDefinition, indexing: BulkIndexing)?
    /// The keys within the bounds of the scan.
    private var scanned: [Range<Int64>] = [.min..<(.max)]
    /// Those of them that pass the conditions on the index's keys.
    private var fetched: [Range<Int64>] = []

    /// Nil if there are no generated documents, or they must be tested one by one.
    ///
    /// - Parameter scan: Nil for a collection scan.
    init?(
        _ part: ReadSource.Part, of source: ReadSource, _ matcher: Matcher, _ scan: IndexScan?, output: Output = .owned
    ) {
        guard part.computesBulk, let field = part.stored.bulk.field,
            let filterCuts = MatchNode.all([matcher.root, scan?.keyFilter?.root ?? .always]).keyCuts(of: field),
            let edges = matcher.root.matchEdges(of: field, matcher.constants),
            let orphanCuts = Self.orphanCuts(part, source.pattern)
        else { return nil }
        stored = part.stored
        self.output = output
        if let scan {
            guard !scan.isMultikey, let position = try? part.stored.position(ofIndex: scan.index.name),
                let indexing = BulkIndexing(part.stored.storedIndexes[position], field: field)
            else { return nil }
            index = (scan, part.stored.storedIndexes[position].definition, indexing)
            let ranges = scan.ranges.map(indexing.numbers).filter { !$0.isEmpty }
            guard indexing.order == .key || ranges == [0..<Int64.max] else { return nil }
            if indexing.order == .key { scanned = ranges }
        } else {
            index = nil
        }
        let cuts = Set(filterCuts + orphanCuts + [.max]).sorted()
        var selected: [Range<Int64>] = []
        for var rest in scanned {
            while !rest.isEmpty {
                let keys = rest.clamped(to: .min..<cuts[cuts.partitioningIndex { $0 > rest.lowerBound }])
                rest = keys.upperBound..<rest.upperBound
                let document: BSONDocument = [field: .integer(keys.lowerBound)]
                WorkMeter.spend(part.stored.bulk.runs.count / 256)
                guard !WorkMeter.isExhausted else { return nil }
                let matches = !edges.partitioningIndex { $0 > keys.lowerBound }.isMultiple(of: 2)
                if (try? scan?.fetches(document)) == false { continue }
                fetched.append(keys)
                if output == .owned, source.isOrphan(document, in: part) { continue }
                if matches || output == .fetched { selected.append(keys) }
            }
        }
        guard BulkSelection.canSelect(selected, in: part.stored.bulk.runs) else { return nil }
        selection = BulkSelection(
            part.stored.bulk.runs, keys: selected, order: index?.indexing.order, isReverse: scan?.isReverse ?? false)
    }

    private static func orphanCuts(_ part: ReadSource.Part, _ pattern: ShardKeyPattern?) -> [Int64]? {
        guard let hidden = part.hidden, let pattern else { return [] }
        guard let name = part.stored.keyIndex(for: pattern), name != IndexSpec.id.name,
            let indexing = part.stored.rangeCounter(keyIndex: name)?.indexing
        else { return nil }
        return KeyRange.merged(hidden.map(pattern.keyRange)).map(indexing.numbers).flatMap {
            [$0.lowerBound, $0.upperBound]
        }
    }

    /// Passes all stored documents of the scan, and the needed generated ones, to `body` until it returns false.
    @inline(never)
    func visit(_ need: BulkSelection.Need, _ body: Receiver) throws(CommandError) -> ReadStatistics {
        var statistics = ReadStatistics()
        var entries = selection.entries(need)
        var next = entries.next()
        // The receiver tests each entry against the whole filter again, so one represents all that are only counted.
        if output == .owned, case .counts(let fields) = need, fields?.isEmpty == true {
            next?.count = selection.count
            entries = AnyIterator<BulkSelection.Entry> { nil }
        }
        var storedCount = 0
        var stop: Stop?
        func passGenerated(while isDue: (BulkStream.Item) -> Bool) throws(CommandError) {
            while stop == nil, let entry = next, isDue(entry.item) {
                if try body(nil, entry.document, entry.count) {
                    next = entries.next()
                } else {
                    stop = .generated(entry.item)
                }
            }
        }
        func passStored(_ record: RecordID?, _ document: BSONDocument) throws(CommandError) -> Bool {
            var position: IndexKey?
            if let index, case .one(let key) = try index.definition.keys(of: document) {
                position = key
                try passGenerated {
                    (index.indexing.indexKey(key: $0.key, number: $0.number) < key) != index.scan.isReverse
                }
            }
            guard stop == nil else { return false }
            storedCount += 1
            if try !body(record, document, 1) { stop = .stored(position) }
            return stop == nil
        }
        if let index {
            _ = try index.scan.visit(stored.withoutBulk, &statistics, passStored)
            // The scan had already read the key of the next stored document.
            if case .generated? = stop { statistics.keysExamined -= 1 }
        } else {
            try stored.withoutBulk.forEach(.collectionScan, passStored)
        }
        try passGenerated { _ in true }
        if index != nil { statistics.keysExamined += count(scanned, upTo: stop) }
        statistics.documentsExamined = storedCount + count(fetched, upTo: stop)
        return statistics
    }

    /// The last document of a scan that ended early.
    private enum Stop {
        case stored(IndexKey?)
        case generated(BulkStream.Item)
    }

    /// The generated documents with these keys that the scan has reached.
    private func count(_ keys: [Range<Int64>], upTo stop: Stop?) -> Int {
        let total = keys.reduce(0) { $0 + stored.bulk.totals(withKeys: $1).count }
        guard let stop else { return total }
        guard let index else {
            guard case .generated(let item) = stop else { return 0 }
            return stored.bulk.runs[..<item.place.run].reduce(0) { $0 + $1.totals.count }
                + stored.bulk.runs[item.place.run].totals(before: item.number + 1).count
        }
        let isByKey = index.indexing.order == .key
        let (key, number): (Int64, Int64)
        switch stop {
        case .generated(let item): (key, number) = (item.key, item.number + (index.scan.isReverse ? 0 : 1))
        case .stored(let position):
            key = position.map(index.indexing.first(atLeast:)) ?? 0
            number = isByKey ? 0 : key
        }
        var lower = 0
        for range in keys {
            if isByKey { lower += stored.bulk.totals(withKeys: range.clamped(to: .min..<key)).count }
            guard !isByKey || range.contains(key) else { continue }
            for run in stored.bulk.runs(withKeys: isByKey ? key..<key + 1 : range) {
                lower += run.totals(before: number).count
            }
        }
        return index.scan.isReverse ? total - lower : lower
    }
}
