import SimKernel

/// Random pipelines, updates and built-in calls whose result grows or nests.
extension FuzzInput {
    /// An input, and the steps that it may take.
    struct GrowthScript {
        let text: String
        let steps: Int
    }

    private static let growthSetup = """
        const s = 'x'.repeat(4e6), list = n => Array(n).fill(0), times = (n, stage) => list(n).flatMap(() => stage)
        db.one.insertOne({ _id: 1, a: list(2000).map(() => ({})) })
        """

    mutating func growthScript() -> GrowthScript {
        // Only the memory limit stops a collecting call quickly, so it gets a learner's full step limit.
        let (text, steps) =
            switch generator.below(6) {
            case 0: ("db.one.aggregate([{ $project: { a: \(growingExpression()) } }])", 50_000)
            case 1, 2: (growingPipeline(), 100_000)
            case 3: (growingUpdate(), 50_000)
            case 4: (collectingCall(), 5_000_000)
            default: (sharedValueCall(), 50_000)
            }
        return GrowthScript(text: Self.growthSetup + "\n" + text, steps: steps)
    }

    /// Expressions that wrap or repeat `_`.
    private static let expressionSteps = [
        "[_]", "[_, _]", "{ a: _ }", "{ a: _, b: _ }", "{ $concatArrays: [[_], [_]] }", "{ $concatArrays: [_, _] }",
        "{ $map: { input: [1, 2], as: 'x', in: _ } }", "{ $zip: { inputs: [[_], [_]] } }",
        "{ $objectToArray: { a: _ } }", "{ $arrayToObject: [[['a', _], ['b', _]]] }",
        "{ $setField: { field: 'a', input: {}, value: _ } }", "{ $mergeObjects: [{ a: _ }, { b: _ }] }",
        "{ $let: { vars: { v: _ }, in: ['$$v', '$$v'] } }", "{ $setUnion: [[_], [[_]]] }",
        "{ $zip: { inputs: [{ $range: [0, 1000] }, []], useLongestLength: true, defaults: [0, _] } }",
    ]

    private mutating func step(around value: String) -> String {
        var text = value
        for _ in 0...count(to: 1) { text = one(of: Self.expressionSteps).replacing("_", with: text) }
        return text
    }

    private mutating func growingExpression() -> String {
        let reduce = """
            { $reduce: { input: { $range: [0, \(one(of: [10, 60, 300, 150_000]))] }, \
            initialValue: \(one(of: ["[]", "['$a']", "[s]"])), in: \(step(around: "'$$value'")) } }
            """
        let uses = ["_", "{ $eq: [_, _] }", "{ $toString: _ }", "{ $size: { $setUnion: [[_], [1]] } }"]
        return one(of: uses).replacing("_", with: reduce)
    }

    private static let join = "{ $lookup: { from: 't', localField: 'x', foreignField: 'y', as: 'm' } }"

    private static let stages = [
        join, join + ", { $unwind: '$m' }", join + ", { $unwind: '$m' }", "{ $set: { s } }", "{ $set: { 'm.s': s } }",
        "{ $set: { m: { $range: [0, 5000] } } }, { $unwind: '$m' }", "{ $group: { _id: 1, m: { $push: '$$ROOT' } } }",
        "{ $group: { _id: '$$ROOT' } }", "{ $facet: { a: [], b: [] } }", "{ $sort: { i: -1 } }",
        "{ $sample: { size: 1e9 } }", "{ $unionWith: 't' }", "{ $bucketAuto: { groupBy: '$$ROOT', buckets: 9 } }",
        "{ $lookup: { from: 't', pipeline: [{ $set: { s } }], as: 'm' } }",
        "{ $graphLookup: { from: 't', startWith: null, connectFromField: 'x', connectToField: 'y', as: 'm' } }",
    ]

    private mutating func growingPipeline() -> String {
        var stages: [String] = []
        for _ in 0...count(to: 2) {
            let stage = chance(25) ? "{ $project: { a: \(step(around: "'$$ROOT'")) } }" : one(of: Self.stages)
            // A stage with the long string would make the command itself too large.
            stages.append(chance(30) && !stage.contains(" s }") ? "...times(150, [\(stage)])" : stage)
        }
        if chance(30) { stages.append(one(of: ["{ $count: 'n' }", "{ $out: 'u' }", "{ $merge: 'u' }"])) }
        return """
            db.t.insertMany(list(\(one(of: [1, 100, 4_000]))).map((_, i) => ({ i })))
            db.t.aggregate([\(stages.joined(separator: ", "))])
            """
    }

    private mutating func growingUpdate() -> String {
        let updates = [
            "db.one.updateOne({}, times(900, { $set: { a: \(step(around: "'$a'")) } }))",
            "for (let i = 0; i < 300; i++) db.one.updateOne({}, [{ $set: { a: \(step(around: "'$a'")) } }])",
            "db.one.updateOne({}, { $set: { 'a.$[]': s } })", "db.one.updateOne({}, { $push: { 'a.$[].b': s } })",
            "db.one.updateOne({}, [{ $set: { 'a.s': s } }])",
            "db.one.updateOne({}, { $set: { 'a.$[].b': [], 'a.1400000': 1 } })",
            "db.one.updateOne({ ['b.'.repeat(1e5) + 'b']: 1 }, { $set: { c: 1 } }, { upsert: true })",
            "db.t.insertMany(list(4000).map(() => ({}))); db.t.updateMany({}, { $set: { s } })",
            "db.t.createIndex({ a: 1, s: 1 }); db.t.insertOne({ a: list(4000).map((_, i) => i), s })",
            "load.start({ namespace: 'test.t', batch: 4000, batches: 1, documentBytes: 4e6 }); wait('1s')\n"
                + one(of: ["db.t.updateMany({}, { $set: { a: 1 } })", "db.t.find().sort({ pad: 1 })"]),
        ]
        return one(of: updates)
    }

    /// A built-in function that keeps thousands of long strings.
    private mutating func collectingCall() -> String {
        let collectors = [
            "Array.from({ length: 5000 }, (v, i) => #)", "list(5000).map((v, i) => #)",
            "list(5000).flatMap((v, i) => #)",
            "list(5000).map((v, i) => [#])", "list(5000).map((v, i) => ({ [#]: 1 }))",
            "list(5000).map((v, i) => db[#])",
            "list(5000).reduce((m, v, i) => m.set(i, #), new Map())", "(function f(i) { return [#, f(i + 1)] })(0)",
            "JSON.parse(JSON.stringify(list(5000)), (i, v) => i ? # : v)",
            "JSON.stringify({ ...list(5000) }, (i, v) => i ? # : v)",
        ]
        return "typeof " + one(of: collectors).replacing("#", with: one(of: ["s + i", "`${s}${i}`", "s.concat(i)"]))
    }

    /// A built-in function on a value that is deep, or that is small only because its parts are shared.
    private mutating func sharedValueCall() -> String {
        let wrap = one(of: ["[v]", "[v, v]", "({ a: v, b: v })", "[s, v]", "new Map([[v, v]])", "Array(99).fill(v)"])
        let uses = [
            "v", "print(v, v)", "String(v)", "JSON.stringify(v, null, 9)", "EJSON.stringify(v, null, 9)", "tojson(v)",
            "same(v, v)", "[v].flat(Infinity)", "[v, v].sort()", "db.t.insertOne({ v })", "db.t.find({ v })",
            "db.one.aggregate([{ $set: { v } }])", "''.concat(...Array(5000).fill(v))", "throw v",
        ]
        return """
            let v = \(one(of: ["1", "s", "Array(5000).fill(s)"]))
            for (let i = 0; i < \(one(of: [1, 40, 99, 2_000])); i++) v = \(wrap)
            \(one(of: uses))
            """
    }
}
