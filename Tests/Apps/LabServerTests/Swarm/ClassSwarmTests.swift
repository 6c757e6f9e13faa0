import Foundation
import StoreTestSupport
import TestSupport
import Testing

@Suite("No term gives a wrong grade")
struct ClassSwarmTests {
    /// `SHARDLAB_SWARM_SEEDS` is one seed, or a range such as `1-2000`.
    private static var seeds: ClosedRange<UInt64> {
        let text: String = ProcessInfo.processInfo.environment["SHARDLAB_SWARM_SEEDS"] ?? ""
        let bounds: [UInt64] = text.split(separator: "-").compactMap { UInt64($0) }
        if let first = bounds.min(), let last = bounds.max() { return first...last }
        return 1...(TestStore.isPostgres ? sampled(3, full: 30) : sampled(20, full: 300))
    }

    /// Shrinking is slow, so only the first seed that violates an invariant gets a script.
    @Test func randomTerms() async {
        var violated: Set<Invariant> = []
        for seed in Self.seeds {
            let swarm = ClassSwarm(product: seed.isMultiple(of: 2) ? .canvas : .moodle)
            var generator = ScriptGenerator(seed: seed)
            let script: [TermAction] = generator.script()
            guard let violation = await swarm.violation(in: script) else { continue }
            var report = "Seed \(seed) violates \(violation.invariant) in \(swarm.product): \(violation.details)"
            if violated.insert(violation.invariant).inserted {
                let short: [TermAction] = await swarm.shrink(script, violating: violation.invariant)
                report += short.map { "\n    .\($0)," }.joined()
            }
            Issue.record("\(report)")
        }
    }
}
