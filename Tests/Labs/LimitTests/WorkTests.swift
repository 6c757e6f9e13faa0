import SimKernel
import Testing

@testable import LabShell

/// Computation on large values counts towards an input's work limit. It is measured in units of a `WorkMeter`, which
/// are the same on every machine.
@Suite struct WorkTests {
    private func work(_ source: String, after setup: String) -> Int {
        var bench = Bench()
        _ = bench.run(setup)
        let meter = WorkMeter(limit: 20_000_000)
        meter.measure { _ = bench.run(source) }
        return 20_000_000 - meter.left
    }

    /// A unit is about a microsecond, in which a program reads some kilobytes.
    @Test(arguments: [
        "+s", "o[s]", "o[s] = 1", "s in o", "delete o[s]", "[s] == 1", "[...s].length", "for (const c of s) break",
        "s.replace('b', 'c')", "s.indexOf('z')", "s.split('z')", "/z/.test(s)", "t.toUpperCase()",
        "JSON.stringify(s)", "new Set([s]).size", "switch (s) { case 'b': }",
    ]) func longTextsCount(_ source: String) {
        let setup = "const s = 'abcdefgh'.repeat(40000), t = 'äbcdefgh'.repeat(40000), o = {}"
        #expect(work(source + "; 1", after: setup) > 320_000 / 8_192)
    }

    @Test func sortingCountsMoreThanReading() {
        let setup = "const a = Array.from({ length: 4000 }, (_, i) => i * 7 % 4001)"
        #expect(work("a.sort(); 1", after: setup) > 2 * work("a.slice(); 1", after: setup))
    }

    /// Expressions on a document's long fields, and documents that become part of others.
    @Test(arguments: [
        "{ $project: { x: { $strLenCP: '$s' } } }", "{ $project: { x: { $indexOfCP: ['$s', 'z'] } } }",
        "{ $project: { x: { $size: { $reverseArray: '$a' } } } }", "{ $project: { x: { $size: ['$a'] } } }",
        "{ $project: { x: { $size: { $setUnion: ['$a', [1]] } } } }",
        "{ $lookup: { from: 'many', localField: 'g', foreignField: 'g', as: 'x' } }, { $project: { n: { $size: '$x' } } }",
        "{ $lookup: { from: 'many', pipeline: [], as: 'x' } }, { $project: { n: { $size: '$x' } } }",
    ]) func aggregationCountsWhatItReads(_ stages: String) {
        let setup = """
            db.t.insertOne({ _id: 1, g: 1, s: 'abcdefgh'.repeat(20000), a: Array.from({ length: 5000 }, (_, i) => i) })
            db.many.insertMany(Array.from({ length: 2000 }, (_, i) => ({ _id: i, g: 1 })))
            """
        let fixed = work("db.t.aggregate([{ $project: { _id: 1 } }]).toArray(); 1", after: setup)
        #expect(work("db.t.aggregate([\(stages)]).toArray(); 1", after: setup) > fixed + 250)
    }

    /// An equality in a `$lookup`'s pipeline examines only the documents that can match.
    @Test func aJoinByAnExpressionTakesNoLongerThanOneByFields() {
        let setup = """
            db.t.insertMany([{ _id: 1, v: 1 }, { _id: 2, v: null }, { _id: 3 }, { _id: 4, v: [1] }])
            db.u.insertMany([{ _id: 1, w: 1 }, { _id: 2, w: null }, { _id: 3 }, { _id: 4, w: [1] }, { _id: 5, w: Long(1) }])
            db.many.insertMany(Array.from({ length: 500 }, (_, i) => ({ _id: i })))
            """
        let join = { (from: String, field: String) in
            """
            { $lookup: { from: '\(from)', let: { v: '$\(field)' }, as: 'x',
            pipeline: [{ $match: { $expr: { $eq: ['$$v', '$\(field == "v" ? "w" : field)'] } } }] } }
            """
        }
        var bench = Bench()
        _ = bench.run(setup)
        let joined = "db.t.aggregate([\(join("u", "v"))]).toArray().map(d => d.x.map(e => e._id).join()).join(';')"
        #expect(bench.run(joined) == "1,5;2;3;4")
        #expect(work("db.many.aggregate([\(join("many", "_id"))]).toArray(); 1", after: setup) < 100_000)
    }

    @Test func stringsAreOrderedByCodeUnit() {
        let pieces = ["a", "b", "é", "\u{D7FF}", "\u{E000}", "\u{FFFD}", "😀", "\u{10FFFF}", ""]
        for first in pieces {
            for second in pieces {
                for (left, right) in [(first, second), ("x" + first + "a", "x" + second), (first + second, second)] {
                    #expect(left.precedes(right) == left.utf16.lexicographicallyPrecedes(right.utf16))
                }
            }
        }
        let long = String(repeating: "ab", count: 2_000)
        #expect(long.precedes(long + "a") && !long.precedes(long) && !(long + "b").precedes(long + "a"))
    }

    @Test(arguments: [
        ("'xé😀éy'.indexOf('é', 2)", "4"), ("'xé😀éy'.lastIndexOf('é')", "4"), ("'xé😀éy'.indexOf('', 3)", "4"),
        ("'é😀é'.replaceAll('é', (m, i) => i)", "0😀2"), ("'é😀'.replaceAll('', '-')", "-é-😀-"),
        ("'é-😀-'.split('-').length", "3"), ("'é😀y'.substring(1, 3) + 'é😀y'.substr(3, 5)", "😀y"),
        ("'é😀y'.endsWith('😀y') && 'é😀y'.startsWith('é😀') && 'é😀y'.includes('😀')", "true"),
        ("[10, 9, 1, '\u{FFFD}', '😀'].sort().join()", "1,10,9,😀,\u{FFFD}"),
        ("[NaN].includes(NaN) && [1, 2, 1].lastIndexOf(1) == 2 && [1].indexOf('1') == -1", "true"),
        ("Number(' 12.5e1\\n') + Number('1 2')", "NaN"), ("Number(' 12.5e1\\n')", "125"),
        ("const t = new Set([1, 2, 1]); t.add(3).add(1); t.delete(2); [...t].join()", "1,3"),
    ]) func textsAndSetsBehaveAsInJavaScript(_ source: String, _ expected: String) {
        var bench = Bench()
        #expect(bench.run(source) == expected)
    }
}
