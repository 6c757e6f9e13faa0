import BSON
import SimKernel
import Testing

@testable import ShardCluster

/// Who becomes primary and when, and that there is only one per term.
struct ElectionTests {
    private let set = SetRef.shard(ShardID(0))

    private func cluster(_ seed: UInt64, replicas: Int = 3) -> Cluster {
        Cluster(Topology(shards: ["rs0"], replicas: replicas), generator: Generator(seed: seed), at: 0)
    }

    /// From the end of a primary's process until another member accepts writes.
    private func failover(_ seed: UInt64) -> Micros? {
        var cluster = cluster(seed)
        cluster.advance(to: .seconds(100) + Micros(seed) * 137_911)
        let death = cluster.now
        cluster.inject(.killed([.member(set, 0)]), named: "kill")
        while cluster.now < death + .seconds(60) {
            guard let next = cluster.nextEventTime else { break }
            cluster.advance(to: next)
            #expect(cluster.allViolations == [], "seed \(seed) at \(cluster.now)")
            if let primary = cluster[set].primary {
                #expect(primary != 0)
                return cluster.now - death
            }
        }
        return nil
    }

    /// The documentation's bound: a primary is elected within 12 s in the median, with default settings.
    @Test func medianFailoverIsWithinTwelveSeconds() throws {
        var spans: [Micros] = []
        for seed in 1...200 { spans.append(try #require(failover(UInt64(seed)), "seed \(seed)")) }
        spans.sort()
        let median = spans[spans.count / 2]
        print("failover: median \(median / 1000) ms, least \(spans[0] / 1000), most \(spans[199] / 1000)")
        #expect(median <= .seconds(12))
        #expect(spans[0] >= .seconds(8), "nobody stands before its election timeout")
        #expect(spans[199] <= .seconds(36), "two lost elections at most")
    }

    /// A stable replica set stops scheduling events.
    @Test func returnsToTheUndisturbedState() {
        var cluster = cluster(1)
        cluster.inject(.killed([.member(set, 0)]), named: "kill")
        cluster.advance(to: .seconds(30))
        #expect(cluster[set].isDisturbed)
        cluster.restart(.member(set, 0))
        cluster.advance(to: .seconds(60))
        #expect(!cluster[set].isDisturbed)
        #expect(cluster[set].members[0].role.state.name == "SECONDARY")
        #expect(cluster.network.hasNoFaults)
    }

    /// A primary without a majority steps down within an election timeout; the other side elects one.
    @Test func minorityPrimaryStepsDown() {
        var cluster = cluster(2)
        cluster.advance(to: .seconds(20))
        let others = (1...2).map { NodeID.member(set, $0) }
        cluster.inject(
            .partition(from: [.member(set, 0)], to: others, twoWay: true), named: "partition", for: .seconds(60))
        cluster.advance(to: .seconds(31))
        #expect(!cluster[set].members[0].isPrimary)
        cluster.advance(to: .seconds(40))
        #expect(cluster[set].primary.map { $0 > 0 } == true)
        cluster.advance(to: .seconds(120))
        #expect(!cluster[set].isDisturbed)
        #expect(cluster[set].members.filter(\.isPrimary).count == 1)
        #expect(cluster.allViolations == [])
    }

    /// There is no primary until a majority is available again.
    @Test func noMajorityNoPrimary() {
        var cluster = cluster(3)
        cluster.inject(.killed([.member(set, 1), .member(set, 2)]), named: "kill", for: .seconds(100))
        cluster.advance(to: .seconds(15))
        #expect(cluster[set].primary == nil)
        cluster.advance(to: .seconds(99))
        #expect(cluster[set].primary == nil)
        #expect(cluster[set].members[0].ballot.term == 1, "trials raise no term")
        cluster.advance(to: .seconds(130))
        #expect(cluster[set].primary != nil)
    }

    /// A member of higher priority takes over after its restart.
    @Test func priorityTakeover() {
        var cluster = cluster(4)
        var configuration = cluster[set].configuration
        configuration.version.number = 2
        configuration.entries[0].settings.priority = 2
        for member in 0..<3 { cluster[set].install(configuration, at: member) }
        cluster.inject(.killed([.member(set, 0)]), named: "kill", for: .seconds(30))
        cluster.advance(to: .seconds(25))
        #expect(cluster[set].primary != 0)
        cluster.advance(to: .seconds(90))
        #expect(cluster[set].primary == 0)
        #expect(!cluster[set].isDisturbed)
    }

    /// When the primary is killed, only the last of five members has the newest entry, and it is frozen at first.
    private func elected(behind delay: Int64) throws -> ReplicationHarness {
        var harness = ReplicationHarness(members: 5)
        var configuration = harness.set.configuration
        configuration.version.number = 2
        configuration.settings.catchUpTakeoverDelayMillis = delay
        for member in 0..<5 { harness.cluster[set].install(configuration, at: member) }
        for member in 1...3 { harness.halt(member) }
        harness.run(harness.insertion(1, writeConcern: ["w": 2]))
        harness.run(["replSetFreeze": 20], in: "admin", on: .member(ShardID(0), 4))
        harness.kill(0)
        harness.wait(.seconds(19))
        let elected = try #require(harness.set.members.firstIndex { $0.isPrimary })
        #expect((1...3).contains(elected))
        return harness
    }

    /// A new primary that cannot catch up accepts no writes, and the secondary that is ahead starts an election.
    @Test func catchUpTakeover() throws {
        var harness = try elected(behind: 30_000)
        harness.wait(.seconds(15))
        #expect(harness.set.primary == nil)
        harness.wait(.seconds(16))
        #expect(harness.set.primary == 4)
        #expect(harness.set.members[4].election.candidate?.reason == .catchupTakeover)
        #expect(harness.cluster.allViolations == [])
    }

    @Test func noCatchUpTakeoverIfItIsSwitchedOff() throws {
        var harness = try elected(behind: -1)
        harness.wait(.minutes(5))
        #expect(harness.set.primary == nil)
    }

    /// All members know a new primary after one round trip, not only after their next heartbeats.
    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func membersLearnOfANewPrimaryImmediately(seed: UInt64) throws {
        var cluster = cluster(seed, replicas: 5)
        cluster.advance(to: .seconds(100))
        cluster.inject(.killed([.member(set, 0)]), named: "kill")
        while !cluster[set].members.contains(where: { $0.isPrimary }) {
            let next = try #require(cluster.nextEventTime)
            try #require(next < .minutes(10), "No primary was elected.")
            cluster.advance(to: next)
        }
        let primary = try #require(cluster[set].members.firstIndex { $0.isPrimary })
        cluster.advance(to: cluster.now + .milliseconds(5))
        for member in 1..<5 where member != primary { #expect(cluster.knownPrimary(of: member, in: set) == primary) }
    }

    /// A former primary learns the newer term, and takes over again.
    @Test func priorityTakeoverByAFormerPrimary() throws {
        var cluster = cluster(8)
        cluster.inject(.paused(.member(set, 0)), named: "pause", for: .seconds(30))
        cluster.advance(to: .seconds(36))
        #expect(cluster[set].primary.map { $0 > 0 } == true)
        try #require(cluster[set].isDisturbed)
        var configuration = cluster[set].configuration
        configuration.version.number = 2
        configuration.entries[0].settings.priority = 2
        for member in 0..<3 { cluster[set].install(configuration, at: member) }
        cluster.advance(to: .seconds(75))
        #expect(cluster[set].primary == 0)
    }

    @Test func priorityZeroIsNeverACandidate() {
        var cluster = cluster(5)
        var configuration = cluster[set].configuration
        configuration.version.number = 2
        configuration.entries[1].settings.priority = 0
        configuration.entries[2].settings.priority = 0
        for member in 0..<3 { cluster[set].install(configuration, at: member) }
        cluster.inject(.killed([.member(set, 0)]), named: "kill")
        cluster.advance(to: .seconds(100))
        #expect(cluster[set].primary == nil)
    }

    /// A paused primary steps down when it continues and learns the new term.
    @Test func pausedPrimaryYields() {
        var cluster = cluster(6)
        cluster.inject(.paused(.member(set, 0)), named: "pause", for: .seconds(30))
        cluster.advance(to: .seconds(29))
        #expect(cluster[set].members[0].isPrimary)
        #expect(cluster[set].primary != 0)
        cluster.advance(to: .seconds(34))
        #expect(!cluster[set].members[0].isPrimary)
        cluster.advance(to: .seconds(60))
        #expect(!cluster[set].isDisturbed)
    }

    @Test func configServersElectToo() {
        var cluster = cluster(7)
        cluster.inject(.killed([.member(.config, 0)]), named: "kill")
        cluster.advance(to: .seconds(5))
        #expect(cluster.configServers.primary == nil)
        cluster.advance(to: .seconds(20))
        #expect(cluster.configServers.primary != nil)
    }
}
