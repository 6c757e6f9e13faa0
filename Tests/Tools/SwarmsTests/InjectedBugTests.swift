import ShardCluster
import TestSupport
import Testing

@testable import Swarms

/// Shows that the swarm can find faults: it must find each injected bug.
struct InjectedBugTests {
    private static let limit: UInt64 = 1_000

    @Test(.slow, arguments: InjectedBug.allCases) func isFound(_ bug: InjectedBug) throws {
        let found = (1...Self.limit).lazy.map { Swarm.run(seed: $0, injectedBugs: [bug]) }.first {
            !$0.violations.isEmpty
        }
        let report = try #require(found, "\(bug) is not found within \(Self.limit) seeds")
        print("\(bug): found by seed \(report.seed): \(report.violations[0])")
        #expect(report.replay == "shardlab bench swarm --seed \(report.seed) --plant \(bug.rawValue)")
    }
}
