import Foundation
import ShardCluster
import TestSupport
import Testing

@testable import Swarms

/// Checks the cluster's guarantees under seeded client operations, admin operations and faults.
struct SwarmTests {
    #if DEBUG
    static let blocks: [ClosedRange<UInt64>] = [1...1, 2...2]
    #else
    static let blocks: [ClosedRange<UInt64>] = [1...4, 5...8]
    #endif

    @Test(arguments: blocks) func invariantsHold(_ seeds: ClosedRange<UInt64>) {
        for seed in seeds {
            let report = Swarm.run(seed: seed)
            #expect(report.violations == [], "\(report.replay)")
            #expect(report.operations >= Swarm.operations, "\(report.text)")
            if !report.violations.isEmpty { return }
        }
    }

    private static let scripts = Checkout.root.appending(path: "Tests/Simulation/ShardClusterTests/Scripts")

    /// Seeds that once failed with single writes, each with the script of the fault that it found.
    @Test(
        arguments: [
            (3, "snapshot-sees-whole-commit"), (10, "decision-outlives-session"),
            (18, "snapshot-waits-for-slowest-shard"), (49, "retry-waits-for-majority"),
            (164, "split-vote-one-victory"), (395, "snapshot-not-before-range-came"), (883, "paused-in-rollback"),
        ] as [(UInt64, String)])
    func regressionSeedsPass(_ seed: UInt64, _ script: String) {
        #expect(FileManager.default.fileExists(atPath: Self.scripts.appending(path: script + ".txt").path))
        let report = Swarm.run(
            seed: seed, parts: SwarmPart.all.subtracting([.variation(.batches), .variation(.rivals)]))
        #expect(report.violations == [], "\(report.replay): once what \(script).txt shows")
    }

    /// The seeds out of 100,000 that once failed with batches.
    @Test(
        arguments: [
            (2123, "a member without a sync source was never heard of by a new primary"),
            (3051, "what rollback-goes-on-with-the-disk.txt shows"),
            (4606, "what move-needs-the-recipients-majority.txt shows, seen by a transaction"),
            (7146, "the same, seen by a snapshot"),
            (8207, "the same, by a lost document"),
            (24276, "what older-write-comes-after-rollback.txt shows"), (33324, "the same"),
        ] as [(UInt64, String)])
    func regressionSeedsPassWithBatches(_ seed: UInt64, _ once: String) {
        let report = Swarm.run(seed: seed)
        #expect(report.violations == [], "\(report.replay): once \(once)")
    }

    @Test func deterministic() {
        let once = Swarm.run(seed: 7)
        #expect(once.traceHash == Swarm.run(seed: 7).traceHash)
        #expect(once.traceHash != Swarm.run(seed: 8).traceHash)
    }

    /// Writes are acknowledged although faults occur and ranges move.
    @Test func runsExerciseMigrationsAndWrites() {
        let reports = (1...2 as ClosedRange<UInt64>).map { Swarm.run(seed: $0) }
        #expect(reports.reduce(0) { $0 + $1.migrations } > 5)
        #expect(reports.allSatisfy { $0.acknowledged > $0.operations / 2 })
    }
}
