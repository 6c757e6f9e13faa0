import SimKernel
import Testing

@testable import ShardCluster
@testable import ShardStorage

@Suite struct OpenRunsTests {
    private let shapes = [0, 5, 9].map { BulkShape(BulkBatch(field: "k", low: $0, width: 6, count: 6, firstNumber: 0)) }

    /// Joins runs by searching all of them. Their order is that of a collection scan, so replays depend on it.
    private struct Reference {
        var runs: [BulkRun] = []
        var hint = 0

        mutating func append(_ run: BulkRun) {
            for index in [hint, hint - 1] + Array(runs.indices) where runs.indices.contains(index) {
                guard let union = runs[index].joined(run) else { continue }
                runs.remove(at: index)
                hint = index
                return append(union)
            }
            runs.insert(run, at: hint)
            hint += 1
        }
    }

    @Test(arguments: UInt64(1)...20) func runsEqualThoseOfAFullSearch(seed: UInt64) {
        var (store, reference, chance) = (BulkStore(), Reference(), Generator(seed: seed))
        var moved: [BulkRun] = []
        for number in stride(from: Int64(0), to: 600, by: 6) {
            let shape = shapes[Int(chance.below(seed % 3 + 1))]
            let splits: [[Range<Int64>]] = [[0..<6], [0..<2, 2..<6], [0..<2, 4..<6]]
            let ranks = splits[Int(chance.below(3))]
            var added = ranks.map { BulkRun(shape: shape, ranks: $0, firstNumber: number) }
            var unindexed = store
            unindexed.open = OpenRuns(store.runs)
            if unindexed.repeatBatch(shape, ranks: ranks, firstNumber: number) {
                (reference.runs, added) = (unindexed.runs, [])
            }
            _ = store.repeatBatch(shape, ranks: ranks, firstNumber: number)
            if chance.int(in: 0...9) == 0 { (added, moved) = (added + moved, []) }
            for run in added {
                store.append(run)
                reference.append(run)
            }
            #expect(store.runs == reference.runs)
            guard chance.int(in: 0...19) == 0 else { continue }
            moved += store.runs(withKeys: 2..<7)
            store.remove(withKeys: 2..<7)
            reference = Reference(runs: store.runs)
        }
    }

    @Test func alternatingShapesLeaveFewCandidates() throws {
        var (store, chance) = (BulkStore(), Generator(seed: 1))
        for number in stride(from: Int64(0), to: 6_000, by: 6) {
            let shape = shapes[Int(chance.below(3))]
            if store.repeatBatch(shape, ranks: [0..<6], firstNumber: number) { continue }
            store.append(BulkRun(shape: shape, ranks: 0..<6, firstNumber: number))
        }
        #expect(store.runs.count > 300)
        let candidates = try #require(
            store.open.candidates(for: BulkRun(shape: shapes[0], ranks: 0..<6, firstNumber: 6_000)))
        #expect(candidates.count < 10)
    }
}
