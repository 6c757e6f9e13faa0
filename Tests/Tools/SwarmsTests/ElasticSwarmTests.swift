import Swarms
import TestSupport
import Testing

struct ElasticSwarmTests {
    @Test(arguments: 1...12 as ClosedRange<UInt64>)
    func holds(seed: UInt64) {
        let report = ElasticSwarm.run(seed: seed)
        #expect(report.violations == [], "\(report.replay)")
        #expect(report.requests > 100 && report.faults > 0, "\(report.text)")
    }

    @Test func sameSeedSameTrace() {
        #expect(ElasticSwarm.run(seed: 3).traceHash == ElasticSwarm.run(seed: 3).traceHash)
        #expect(ElasticSwarm.run(seed: 3).traceHash != ElasticSwarm.run(seed: 4).traceHash)
    }

    @Test(arguments: InjectedElasticBug.allCases.prefix(sampled(3, full: .max)))
    func finds(_ bug: InjectedElasticBug) {
        let found = (1...100 as ClosedRange<UInt64>).lazy.map { ElasticSwarm.run(seed: $0, injectedBugs: [bug]) }
            .first { !$0.violations.isEmpty }
        #expect(found?.replay == "shardlab bench elastic-swarm --seed \(found?.seed ?? 0) --plant \(bug.rawValue)")
    }
}
