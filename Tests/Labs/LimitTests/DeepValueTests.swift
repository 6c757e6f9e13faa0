import LabSandbox
import LabShell
import Testing

/// Cyclic or deeply nested values: the shell behaves as JavaScript does, or reports an error.
@Suite struct DeepValueTests {
    private static let circular = "TypeError: Converting circular structure to JSON. "
    private static let tooDeep = "A value is nested too deeply. Check for a circular reference."
    private static let notStorable = "A document is nested more than 100 levels deep. Check for a circular reference."

    @Test(arguments: [
        ("JSON.stringify(a)", circular), ("JSON.stringify(o)", circular), ("JSON.stringify([a, 1], null, 2)", circular),
        ("String(a)", "1,,2"), ("a + ''", "1,,2"), ("`${a}`", "1,,2"), ("a.join('-')", "1--2"),
        ("a.toString()", "1,,2"),
        ("a == '1,,2'", "true"), ("a == a", "true"), ("a < 1", "false"), ("[a, 0].sort()[0]", "0"),
        ("Math.max(a)", "NaN"), ("Number(a)", "NaN"), ("String(o)", "[object Object]"), ("[a, a].join()", "1,,2,1,,2"),
        ("a.flat(Infinity)", tooDeep), ("a", "<ref"), ("o", "{ o: [Circular *1] }"),
        ("print(o)", "{ o: [Circular *1] }"),
        ("same(a, a)", notStorable), ("db.t.insertOne(o)", notStorable), ("EJSON.stringify(o)", notStorable),
        ("tojson(o)", notStorable), ("db.t.find(o)", notStorable), ("sh.addShard(o)", "addShard takes a string"),
        ("const e = Error('a'); e.name = e; String(e)", tooDeep),
        ("Object.entries(o).join()", "o,[object Object]"), ("a.includes(a)", "true"), ("new Set([a]).has(a)", "true"),
    ]) func aValueMayContainItself(_ source: String, _ expected: String) async {
        let text = await Task.detached {
            var bench = Bench()
            _ = bench.run("const a = [1]; a.push(a); a.push(2); const o = {}; o.o = o")
            return bench.run(source)
        }.value
        #expect(expected == "<ref" ? text.contains("[Circular *1]") : text.hasPrefix(expected), "\(text)")
    }

    private static let nested: Bench = {
        var bench = Bench()
        _ = bench.run("let a = [], o = {}; for (let i = 0; i < 20000; i++) { a = [a]; o = { o } }")
        return bench
    }()

    @Test(arguments: [
        ("JSON.stringify(a)", tooDeep), ("String(a)", tooDeep), ("a + ''", tooDeep), ("a == ''", tooDeep),
        ("[a, 1].sort()", tooDeep), ("Math.max(a)", tooDeep), ("a.flat(Infinity)", tooDeep), ("a.join()", tooDeep),
        ("db.t.insertOne({ a })", notStorable), ("same(a, [a])", notStorable), ("a.length", "1"),
        ("JSON.stringify(o)", tooDeep), ("o", "{"), ("print(a)", "["), ("const c = { ...o }; c.o === o.o", "true"),
        ("let f = print, g = print; for (let i = 0; i < 20000; i++) { f = f.call; g = g.call }; f === g", "true"),
        ("let h = print; for (let i = 0; i < 20000; i++) h = h.bind(0); h()", "Maximum call stack size exceeded."),
        ("JSON.parse('['.repeat(100000))", "Invalid JSON"),
        ("EJSON.parse('{\"a\":'.repeat(100000))", "Invalid Extended JSON"),
        ("'a'.match(new RegExp('('.repeat(100000) + ')'.repeat(100000)))", "Regular expression is invalid"),
    ]) func aValueMayNestDeep(_ source: String, _ expected: String) async {
        let text = await Task.detached {
            var bench = Self.nested
            return bench.run(source)
        }.value
        #expect(text.hasPrefix(expected), "\(text.prefix(200))")
    }

    @Test func serializesValuesThatJavaScriptAccepts() {
        var bench = Bench()
        _ = bench.run("let a = []; for (let i = 0; i < 2000; i++) a = [a]")
        #expect(bench.run("JSON.stringify(a).length") == "4002")
        #expect(bench.run("String(a).length") == "0")
        #expect(
            bench.run("JSON.stringify({ a: [1, { b: [] }], c: undefined, d: x => x, e: {} }, null, 2)") == """
                {
                  "a": [
                    1,
                    {
                      "b": []
                    }
                  ],
                  "e": {}
                }
                """)
        #expect(
            bench.run("JSON.stringify([undefined, null, new Date(0), 'a\\n'])") == """
                [null,null,"1970-01-01T00:00:00.000Z","a\\n"]
                """)
    }

    /// Each level refers to the next one a hundred times.
    @Test func printingSharedValuesIsBounded() {
        var bench = Bench()
        _ = bench.run(
            "let a = []; for (let i = 0; i < 6; i++) { const b = a; a = Array.from({ length: 100 }, () => b) }")
        #expect(bench.run("a") == "This prints more than 1024 KiB. Print less: use limit() or a projection.")
    }
}
