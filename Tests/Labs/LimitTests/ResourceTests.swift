import LabSandbox
import SimKernel
import Testing

@testable import LabShell

/// Every input ends, with bounded memory, and at the same place on every machine.
@Suite struct ResourceTests {
    private static let workLimitExceeded =
        "This takes more than 20000 steps. The input was undone. Check for an infinite loop, or split the work into smaller inputs."
    private static let commandTooLarge =
        "This takes more than 20000 steps. The input was undone. The command is valid on a MongoDB server, but too large for ShardLab. Run it on fewer or smaller documents."

    private static let setup = """
        db.t.insertMany(Array.from({ length: 200 }, (_, i) => ({ _id: i, a: i, text: 'ab'.repeat(40) })))
        const big = Array.from({ length: 2000 }, (_, i) => 'element ' + i), long = 'ab'.repeat(100000), o = { a: 1 }
        """

    /// Each iteration of these loops is one expensive call.
    @Test(arguments: [
        "for (;;) db.t.aggregate([{ $group: { _id: '$a' } }]).toArray()",
        "for (;;) db.t.countDocuments({ text: /(a|b)*c/ })",
        "for (;;) db.t.find({ a: { $mod: [7, 8] } }).toArray()",
        "db.t.aggregate([{ $project: { x: { $map: { input: { $range: [0, 100000] }, in: { $add: ['$$this', 1] } } } } }])",
        "for (;;) big.includes('nothing')", "for (;;) big.join()", "for (;;) [...big].sort()",
        "for (;;) long.toUpperCase()",
        "for (;;) /(a|b)*c/.test(long)", "for (;;) JSON.stringify(big)", "for (;;) 'a'.repeat(1e6)",
        "for (;;) try { db.t.find({ $nope: 1 }).toArray() } catch {}", "for (;;) o[long] = long",
        "for (;;) long === long + ''", "for (;;) db.t.updateMany({}, { $inc: { a: 1 } })",
        "for (;;) rebalancer.compare({ keys: 10000 })",
    ]) func endsAfterTheSameSteps(_ source: String) async {
        let outcomes = await Task.detached {
            (0..<2).map { _ in
                var bench = Bench()
                _ = bench.run(Self.setup)
                let result = bench.shell.run(
                    source, on: &bench.sandbox,
                    limits: ShellLimits(steps: 20_000, outputBytes: 1 << 20, objects: 500_000))
                return (result.error?.text ?? "no error", bench.sandbox.stateHash())
            }
        }.value
        #expect(outcomes[0].0 == (source.hasPrefix("for") ? Self.workLimitExceeded : Self.commandTooLarge))
        #expect(outcomes[0].1 == outcomes[1].1)
    }

    @Test func aWaitStopsAtTheWorkLimit() {
        var bench = Bench()
        _ = bench.run(
            "traffic.service('web', { servers: 4, time: '5ms' }); traffic.balancer('lb', { to: 'web' }); traffic.start('all', { to: 'lb', rate: 100 })"
        )
        let result = bench.shell.run(
            "wait('7d')", on: &bench.sandbox, limits: ShellLimits(steps: 50_000, outputBytes: 1 << 20, objects: 1_000))
        #expect(result.error != nil)
        #expect(bench.sandbox.now < .hours(24))
    }

    /// As for a submission, the limit applies to all inputs together.
    @Test func anOuterMeterLimitsAllInputs() {
        let meter = WorkMeter(limit: 20_000)
        var bench = Bench()
        let texts = meter.measure { (0..<9).map { _ in bench.run("for (let i = 0; i < 200; i++) {}") } }
        #expect(texts.first == "")
        #expect(texts.last?.hasPrefix("This takes more than") == true)
        #expect(meter.isExhausted || meter.left < 4)
    }

    private func small() -> Bench {
        var bench = Bench()
        bench.sandbox = Sandbox(SandboxConfiguration(memoryLimitBytes: 16 << 20), seed: 7)
        return bench
    }

    @Test(arguments: [
        "const a = []; for (let i = 0; i < 99; i++) a.push('x'.repeat(1e6) + i)",
        "const a = []; for (let i = 0; i < 99; i++) a[i] = 'x'.repeat(1e6) + i",
        "const o = {}; for (let i = 0; i < 99; i++) o[i] = { s: 'x'.repeat(1e6) + i }",
        "const m = new Map(); for (let i = 0; i < 99; i++) m.set(i, 'x'.repeat(1e6) + i)",
        "const a = []; for (let i = 0; i < 99; i++) a.push(Array(100000))",
    ]) func valuesAreLimitedInBytes(_ source: String) {
        var bench = small()
        let result = bench.shell.run(source, on: &bench.sandbox)
        #expect(result.error?.undoesInput == true)
        #expect(result.error?.text.hasSuffix("The input was undone. Keep fewer or smaller values.") == true)
    }

    @Test func releasedValuesDoNotCount() {
        var bench = small()
        #expect(bench.run("for (let i = 0; i < 99; i++) { const s = 'x'.repeat(1e6) + i }") == "")
        #expect(bench.run("let s = ''; for (let i = 0; i < 2e5; i++) s += 'xy'; s.length") == "400000")
        // All elements share one string.
        #expect(bench.run("Array(99).fill('x'.repeat(1e6)).length") == "99")
    }

    @Test func anArrayDoublesOnlyToItsLimit() {
        var bench = Bench()
        #expect(
            bench.run("let a = [1]; for (let i = 0; i < 40; i++) a = a.concat(a)")
                == "An array can have at most 2000000 elements.")
    }

    @Test func valuesAndStoredDataShareOneLimit() {
        var bench = small()
        #expect(
            bench.run("const kept = []; for (let i = 0; i < 8; i++) kept.push('x'.repeat(1e6) + i); undefined") == "")
        let text = bench.run("for (let i = 0; i < 20; i++) db.t.insertOne({ x: 'y'.repeat(1e6) })")
        #expect(text.contains("ExceededMemoryLimit"), "\(text)")
        #expect(text.contains("of the shell's values"))
        let count = bench.run("db.t.countDocuments()")
        #expect((2...7).contains(Int(count) ?? 0), "\(count)")
    }
}
