import LabSandbox
import SimKernel
import Testing

@testable import LabShell

/// Values that grow or nest without bound end with an error. Without the limits, each of these inputs crashes, takes
/// gigabytes, or runs for minutes.
@Suite struct MemoryLimitTests {
    private static let setup = """
        const s = 'x'.repeat(1e6), list = n => Array(n).fill(0), range = n => ({ $range: [0, n] })
        const compute = value => db.one.aggregate([{ $project: { value } }]).toArray()
        const reduce = (n, initialValue, step) => compute({ $reduce: { input: range(n), initialValue, in: step } })
        db.one.insertOne({ _id: 1, a: list(2000).map(() => ({})) })
        db.t.insertMany(list(300).map((_, i) => ({ i })))
        """

    /// A sandbox of 16 MB, so that its limit is reached quickly.
    private static let prepared: Bench = {
        var bench = Bench()
        bench.sandbox = Sandbox(SandboxConfiguration(memoryLimitBytes: 16 << 20), seed: 7)
        _ = bench.run(setup)
        return bench
    }()

    private func error(of source: String, steps: Int = 400_000) -> String {
        var bench = Self.prepared
        let limits = ShellLimits(steps: steps, outputBytes: 1 << 20, objects: 500_000)
        return bench.shell.run(source, on: &bench.sandbox, limits: limits).error?.text ?? "no error"
    }

    private static let join =
        "{ $lookup: { from: 't', localField: 'a', foreignField: 'b', as: 'm' } }, { $unwind: '$m' }"
    private static let wide = "{ $set: { s: { $concat: [s.slice(0, 2e5), { $toString: '$i' }] } } }"

    @Test(arguments: [
        join + ", " + join, wide, wide + ", { $sort: { i: 1 } }, { $count: 'n' }",
        wide + ", { $sample: { size: 1000 } }, { $count: 'n' }", wide + ", { $facet: { a: [{ $count: 'n' }] } }",
        wide + ", { $group: { _id: '$i', s: { $first: '$s' } } }, { $count: 'n' }",
        wide + ", { $group: { _id: 1, s: { $push: '$s' } } }, { $count: 'n' }",
        wide + ", { $group: { _id: 1, s: { $top: { sortBy: { i: 1 }, output: '$s' } } } }",
        wide + ", { $bucketAuto: { groupBy: '$i', buckets: 1 } }",
        "{ $unionWith: { coll: 't', pipeline: [\(wide)] } }, { $count: 'n' }",
        "{ $lookup: { from: 't', pipeline: [\(wide)], as: 'm' } }, { $count: 'n' }",
        "{ $limit: 1 }, { $set: { s } }, ...list(100).map((_, i) => ({ $set: { i } })), { $count: 'n' }",
    ]) func stageBuffersCountAsMemory(_ stages: String) {
        #expect(error(of: "db.t.aggregate([\(stages)])").contains("within the sandbox's memory limit"))
    }

    @Test(arguments: [
        "reduce(60, [s], ['$$value', '$$value'])", "reduce(60, s, { a: '$$value', b: '$$value' })",
        "reduce(60, [s], { $concatArrays: ['$$value', '$$value'] })",
        "compute({ $zip: { inputs: [range(5000), []], useLongestLength: true, defaults: [0, s] } })",
        "db.one.aggregate([{ $set: { 'a.s': s } }])", "db.one.aggregate([{ $project: { 'a.s': { $literal: s } } }])",
        "db.one.updateOne({}, [{ $set: { 'a.s': s } }])", "db.t.updateMany({}, { $set: { s } })",
        "db.t.find({}, { s: { $literal: s } })",
        "db.t.insertOne({ a: list(9000), s }); db.t.createIndex({ a: 1, s: 1 })",
    ]) func aComputedValueIsLimitedInSize(_ source: String) {
        #expect(error(of: source).contains("memory limit"))
    }

    @Test(arguments: [
        "db.big.find().sort({ pad: 1 })", "db.big.updateMany({}, { $set: { a: 1 } })",
        "db.one.aggregate([{ $lookup: { from: 'big', pipeline: [], as: 'm' } }])",
    ]) func generatedDocumentsCountWhenTheyAreCollected(_ source: String) {
        let load = "load.start({ namespace: 'test.big', batch: 5000, batches: 1, documentBytes: 200000 }); wait('1s'); "
        #expect(error(of: load + source).contains("within the sandbox's memory limit"))
    }

    @Test func anUpdateOfAllElementsIsLimitedInSize() {
        #expect(error(of: "db.one.updateOne({}, { $set: { 'a.$[]': s } })").contains("larger than 16777216"))
    }

    @Test(arguments: [
        "reduce(20000, [], ['$$value'])", "reduce(20000, {}, { a: '$$value' })",
        "reduce(20000, [], { $map: { input: [1], as: 'x', in: '$$value' } })",
        "reduce(20000, [1], { $zip: { inputs: ['$$value'] } })",
        "db.t.aggregate(list(900).map(() => ({ $project: { a: '$$ROOT' } })))",
        "db.t.aggregate(list(900).map(() => ({ $group: { _id: { a: '$_id' } } })))",
        "db.t.aggregate(list(900).map(() => ({ $facet: { a: [] } })))",
        "db.t.updateOne({}, list(900).map(() => ({ $set: { a: ['$a'] } })))",
        "db.t.updateOne({ ['a.'.repeat(20000) + 'a']: 1 }, { $set: { b: 1 } }, { upsert: true })",
        "db.t.aggregate([{ $graphLookup: { from: 't', startWith: 1, connectFromField: 'i', connectToField: 'i', as: 'm', depthField: 'a.'.repeat(20000) + 'a' } }])",
    ]) func aComputedValueIsLimitedInDepth(_ source: String) {
        #expect(error(of: source).contains("exceeds the maximum nesting depth of 200"))
    }

    @Test func nestedPipelinesAreLimitedInLength() {
        let source = """
            let p = []
            for (let i = 0; i < 3; i++) p = [...list(900).map(() => ({ $skip: 0 })), { $lookup: { from: 'one', pipeline: p, as: 'm' } }]
            db.one.aggregate(p)
            """
        #expect(error(of: source).contains("no longer than 2500 stages in total"))
    }

    @Test(arguments: [
        "Array.from({ length: 300 }, (_, i) => s + i).length", "list(300).map((_, i) => s + i).length",
        "list(300).flatMap((_, i) => s + i).length", "db.t.find().map(d => s + d.i).toArray().length",
        "list(300).map(() => [s]).sort().length", "const f = n => n && [s + n, f(n - 1)].length; f(300)",
        "const o = {}; for (let i = 0; i < 300; i++) o[s + i] = 1", "list(300).map((_, i) => db[s + i]).length",
        "JSON.parse(JSON.stringify(list(300)), (k, v) => k ? s + k : v).length",
        "JSON.stringify({ ...list(300) }, (k, v) => k ? s + k : v)", "db.u.insertMany(Array(300).fill({ s }))",
        "let a = []; for (let i = 0; i < 300; i++) a = [s, a]; String(a)",
        "let f = Array.of; for (let i = 0; i < 300; i++) f = f.call; f(...list(30000)).length",
        "let f = Array.of; for (let i = 0; i < 300; i++) f = f.bind(0); f(...list(30000)).length",
    ]) func builtInBuffersCountAsMemory(_ source: String) {
        #expect(error(of: source, steps: 5_000_000).hasPrefix("The shell's values take"))
    }

    @Test(arguments: [
        "Array.from({ length: 300 }, () => s).length", "list(300).forEach((_, i) => s + i)",
        "list(300).filter((_, i) => s + i).length", "for (let i = 0; s + i && i < 300; i++) s + i; 1",
        "list(300).reduce((_, __, i) => s + i).length", "for (let i = 0; i < 300; i++) same({ s }, { s })",
        "let t = s; while (t.length < 1020000) t += 'x'; 1",
    ]) func sharedAndDiscardedValuesDoNotCount(_ source: String) {
        #expect(error(of: source, steps: 2_000_000) == "no error")
    }

    @Test(arguments: [
        ("db.u.insertOne({ a: Array(1e5).fill(s) })", "A value is larger than 100 MiB"),
        ("tojson(Array(1e5).fill(s))", "A value is larger than 100 MiB"),
        ("''.concat(...Array(1e5).fill([s]))", "A string is longer"),
        ("s.replace('x', '$\\''.repeat(1e5))", "A string is longer"),
        ("print(...Array(1e5).fill([s]))", "This prints more"), ("Array(1e5).fill(Error(s))", "This prints more"),
        ("Array(1e5).fill({ [s]: 1 })", "This prints more"),
        ("[].concat(...Array(100).fill(list(1e5)))", "An array can have at most"),
        ("const a = list(1e5); a.flatMap(() => a)", "An array can have at most"),
    ]) func expandingSharedValuesIsBounded(_ source: String, _ message: String) {
        #expect(error(of: source).hasPrefix(message))
    }

    /// Each of these computes for a hundred times longer than its expressions and documents suggest.
    @Test(arguments: [
        "db.one.updateOne({}, { $addToSet: { 'a.$[].b': { $each: list(2000) } } })",
        "db.one.updateOne({}, { $set: { ...list(5000) } })",
        "compute({ $map: { input: range(9000), in: { $in: [1, '$a'] } } })",
        "compute({ $map: { input: range(9000), in: { $add: list(2000).map(() => '$$this') } } })",
        "for (let i = 0; i < 20; i++) db.t.countDocuments({ $nor: list(2000).map((_, j) => ({ j })) })",
        "new Map(Array(1000).fill([s, 1])).size", "let t = s, u; for (let i = 0; i < 2000; i++) { u = t; t += 'x' }",
    ]) func workInsideOneCallCounts(_ source: String) {
        #expect(error(of: source, steps: 60_000).hasPrefix("This takes more than 60000 steps."))
    }

    @Test func aSmallJoinFitsInASmallSandbox() {
        var bench = Self.prepared
        #expect(bench.run("db.t.aggregate([{ $limit: 20 }, \(Self.join)]).itcount()") == "6000")
    }
}
