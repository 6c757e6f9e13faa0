import SimKernel
import Testing

@testable import LabShell

/// Ten times the elements take at most fifteen times the work units.
@Suite struct GrowthTests {
    private static let benches: [Bench] = [500, 5_000].map { count in
        var bench = Bench()
        _ = bench.run(
            """
            const n = \(count), R = Array.from({ length: n }, (_, i) => i)
            const wide = Object.fromEntries(R.map(i => ['f' + i, 1])), each = body => ({ $map: { input: '$a', in: body } })
            db.t.insertOne({ _id: 1, a: R, w: R.map(a => ({ a, b: a })), wide })
            """)
        return bench
    }

    private func expectLinear(_ source: String) {
        let units = Self.benches.map { bench in
            var bench = bench
            let meter = WorkMeter(limit: 20_000_000)
            #expect(meter.measure { bench.run(source) } == "1")
            return 20_000_000 - meter.left
        }
        #expect(units[1] <= 15 * units[0])
    }

    @Test(arguments: [
        "$set: { 'w.$[].a': 1, 'w.$[].b': 1 }", "$unset: { 'w.$[].a': 1, 'w.$[].b': 1 }",
        "$inc: { 'w.$[].a': 1 }, $mul: { 'w.$[].b': 2 }", "$min: { 'w.$[].a': 1 }, $max: { 'w.$[].b': 2 }",
        "$bit: { 'w.$[].a': { or: 1 } }, $currentDate: { 'w.$[].b': true }",
        "$rename: { a: 'b' }, $setOnInsert: { c: R }, $set: { 'w.$[].a': 1 }",
        "$push: { a: { $each: R, $position: 0, $sort: -1, $slice: n } }",
        "$addToSet: { a: { $each: R.map(i => 2 * i) } }", "$pop: { a: -1 }", "$pull: { a: { $in: R } }",
        "$pullAll: { a: R }",
    ]) func updateOperators(_ update: String) { expectLinear("db.t.updateOne({}, { \(update) }).modifiedCount") }

    @Test(arguments: [
        "each({ $arrayElemAt: ['$a', '$$this'] })", "each({ $arrayElemAt: ['$w.a', '$$this'] })",
        "each({ $arrayElemAt: [R, '$$this'] })", "each({ $size: { $ifNull: ['$$ROOT.a', []] } })",
        "each({ $slice: ['$a', '$$this', 2] })", "each([{ $first: '$a' }, { $last: '$w' }, { $isArray: '$a' }])",
        "each([{ $firstN: { input: '$a', n: 2 } }, { $lastN: { input: '$a', n: 2 } }])",
        "{ $let: { vars: { v: '$a' }, in: each({ $arrayElemAt: ['$$v', '$$this'] }) } }",
        "{ $filter: { input: '$a', cond: { $arrayElemAt: ['$a', '$$this'] } } }",
        "{ $reduce: { input: '$a', initialValue: 0, in: { $add: ['$$value', { $size: '$a' }] } } }",
        "{ $objectToArray: { $arrayToObject: each([{ $toString: '$$this' }, 1]) } }", "{ $in: [-1, '$a'] }",
        "{ $indexOfArray: ['$a', -1] }", "{ $range: [0, n] }", "{ $zip: { inputs: ['$a', '$w'] } }",
        "{ $sortArray: { input: '$w', sortBy: { a: -1 } } }", "{ $minN: { input: '$a', n } }",
        "{ $maxN: { input: '$a', n } }", "{ $concatArrays: ['$a', '$a'] }", "{ $setUnion: ['$a', '$a'] }",
        "{ $setIntersection: ['$a', '$a'] }", "{ $setDifference: ['$a', '$a'] }", "{ $setEquals: ['$a', '$a'] }",
        "{ $setIsSubset: ['$a', '$a'] }", "{ $reverseArray: '$a' }", "{ $anyElementTrue: '$a' }",
        "{ $allElementsTrue: '$a' }",
    ]) func arrayOperators(_ expression: String) { stages("{ $project: { x: \(expression) } }") }

    @Test(arguments: [
        "{ $project: { a: 1 } }, { $unwind: '$a' }, { $bucket: { groupBy: '$a', boundaries: R, default: -1 } }",
        "{ $replaceWith: '$wide' }, { $project: wide }", "{ $project: { wide } }",
        "{ $replaceWith: '$wide' }, { $unset: Object.keys(wide) }",
    ]) func stages(_ stages: String) { expectLinear("db.t.aggregate([\(stages), { $count: 'n' }]).itcount()") }
}
