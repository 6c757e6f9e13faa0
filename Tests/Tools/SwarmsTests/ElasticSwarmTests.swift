import Swarms
import TestSupport
import Testing

struct ElasticSwarmTests {
    @Test(arguments: UInt64(1)...sampled(1, full: 12))
    func holds(seed: UInt64) {
        let report = ElasticSwarm.run(seed: seed)
        #expect(report.violations == [], "\(report.replay)")
        #expect(report.requests > 100 && report.faults > 0, "\(report.text)")
    }

    @Test func sameSeedSameTrace() {
        let hashes = [3, 3, 4].map { ElasticSwarm.run(seed: $0).traceHash }
        #expect(hashes[0] == hashes[1] && hashes[0] != hashes[2])
    }

    @Test(arguments: InjectedElasticBug.allCases.prefix(sampled(1, full: .max)))
    func finds(_ bug: InjectedElasticBug) {
        let found = (1...100 as ClosedRange<UInt64>).lazy.map { ElasticSwarm.run(seed: $0, injectedBugs: [bug]) }
            .first { !$0.violations.isEmpty }
        #expect(found?.replay == "shardlab bench elastic-swarm --seed \(found?.seed ?? 0) --plant \(bug.rawValue)")
    }
}
