import BSON
import CloudPlatform
import LabSandbox
import ShardCluster
import SimKernel
import Testing

@testable import LabViews

@Suite struct TimelineTests {
    /// A primary dies, another is elected; a range moves with a critical section, a second one fails.
    static let picture = TimelinePicture(
        lanes: [
            .init(
                .migrations, "shard-01 to shard-02",
                bars: [
                    .init(
                        start: 20, end: 110, text: "[MinKey, 500) of shop.orders, 1.2 k documents",
                        phases: [
                            .init(name: "registering", end: 21), .init(name: "cloning", end: 80),
                            .init(name: "critical section", end: 90, isCritical: true),
                            .init(name: "releasing", end: 110),
                        ]),
                    .init(start: 120, end: 140, text: "[500, MaxKey) of shop.orders", hasFailed: true),
                ]),
            .init(
                .elections, "shard-01", bars: [.init(start: 60, end: 71.5, text: "no primary for 11.5 s")],
                marks: [.init(time: 71.5, kind: .elected, text: "shard-01-b is primary in term 2")]),
            .init(.faults, "kill shard-01-a", bars: [.init(start: 60, end: nil, text: "kill shard-01-a")]),
        ], now: 180)

    @Test func drawsLanesOnOneAxis() {
        #expect(
            TimelineText.lines(Self.picture, on: Surface(width: 66), limit: 3) == [
                "0:00:20 to 0:03:00: 1 election, 11.5 s without a primary, 1 fault,",
                "2 migrations (1 failed)",
                "Elections",
                "  shard-01              ──────────░░░▲────────────────────────────",
                "Faults",
                "  kill shard-01-a                 ▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓▓",
                "Migrations",
                "  shard-01 to shard-02  ▄▄▄▄▄▄▄▄▄▄▄▄▄▄▄████▄▄▄▄▄  ▄▄▄▄▄×",
                "                        ──────────┬───────────────┬──────────────┬",
                "                               0:01:00         0:02:00     0:03:00",
                "▲ primary elected   ░ no primary   ▓ fault",
                "▄ moving, █ critical section   × failed",
                "",
                "(2 before)",
                "0:01:00  kill shard-01-a, ongoing",
                "0:01:11  shard-01: shard-01-b is primary in term 2",
                "0:02:00  shard-01 to shard-02: [500, MaxKey) of shop.orders,",
                "         failed after 20 s",
            ])
    }

    @Test func plainOutputUsesSentences() {
        #expect(
            TimelineText.lines(Self.picture, on: .plain) == [
                "0:00:20 to 0:03:00: 1 election, 11.5 s without a primary, 1 fault, 2 migrations",
                "(1 failed).",
                "0:00:20  shard-01 to shard-02: [MinKey, 500) of shop.orders, 1.2 k documents,",
                "         took 90 s (registering 1 s, cloning 59 s, critical section 10 s,",
                "         releasing 20 s).",
                "0:01:00  shard-01: no primary for 11.5 s.",
                "0:01:00  kill shard-01-a, ongoing.",
                "0:01:11  shard-01: shard-01-b is primary in term 2.",
                "0:02:00  shard-01 to shard-02: [500, MaxKey) of shop.orders, failed after 20 s.",
            ])
    }

    @Test func asciiOutputContainsOnlyASCII() {
        let lines = TimelineText.lines(Self.picture, on: Surface(width: 66, glyphs: .ascii))
        #expect(lines.joined().utf8.allSatisfy { $0 < 0x80 })
    }

    @Test func reportsAnEmptyTimeline() {
        let none = TimelinePicture(lanes: [], now: 100)
        #expect(TimelineText.lines(none, on: .plain) == [TimelineText.nothing])
    }

    @Test func keepsTheNewest() {
        let marks = (0..<10).map { TimelinePicture.Mark(time: Double($0 / 2), kind: .lost, text: "\($0)") }
        let picture = TimelinePicture(lanes: [.init(.elections, "a", marks: marks)], now: 9, maxItems: 3)
        #expect(picture.omittedCount == 7)
        #expect(picture.lanes[0].marks.map(\.time) == [3, 4, 4])
        let lanes = (0..<9).map { number in
            TimelinePicture.Lane(
                .faults, "\(number)", bars: [.init(start: Double(number), end: nil, text: "x")])
        }
        let few = TimelinePicture(lanes: lanes, now: 9, maxLanes: 2)
        #expect(few.lanes.map(\.name) == ["7", "8"])
        #expect(few.omittedCount == 7)
    }

    /// The timeline comes from a cluster whose primary is killed and restarted.
    @Test func showsAFailover() throws {
        var cluster = Cluster(Topology(shards: ["rs0"], replicas: 3), generator: Generator(seed: 3), at: 0)
        let set = SetRef.shard(ShardID(0))
        cluster.advance(to: .seconds(30))
        cluster.inject(.killed([.member(set, 0)]), named: "kill", for: .seconds(60))
        cluster.advance(to: .seconds(200))
        let picture = TimelinePicture(cluster)
        let elections = try #require(picture.lanes.first { $0.group == .elections && $0.name == "rs0" })
        let gap = try #require(elections.bars.first)
        #expect(elections.bars.count == 1)
        #expect(gap.start == 30)
        let elected = try #require(elections.marks.first { $0.kind == .elected })
        #expect(gap.end == elected.time)
        #expect(elected.time > 38 && elected.time < 50)
        #expect(elected.text.contains("without a primary"))
        let fault = try #require(picture.lanes.first { $0.group == .faults })
        #expect(fault.name == "kill rs0-a")
        #expect(fault.bars.map(\.start) == [30] && fault.bars.map(\.end) == [90])
        #expect(picture.lanes.contains { $0.group == .members && $0.name == "rs0-a" })
        let late = TimelinePicture(cluster, last: 100)
        #expect(late.start == 100 && !late.lanes.contains { $0.group == .faults })
    }

    /// Nothing else ends a fault that has no duration.
    @Test func aRestartEndsItsFault() throws {
        var cluster = Cluster(Topology(shards: ["rs0"], replicas: 3), generator: Generator(seed: 3), at: 0)
        cluster.advance(to: .seconds(30))
        cluster.inject(.killed([.member(.shard(ShardID(0)), 1)]), named: "kill")
        cluster.inject(.killed([.router(0)]), named: "kill")
        cluster.advance(to: .seconds(50))
        cluster.restart(.member(.shard(ShardID(0)), 1))
        cluster.restart(.router(0))
        cluster.advance(to: .seconds(100))
        let faults = TimelinePicture(cluster).lanes.filter { $0.group == .faults }.flatMap(\.bars)
        #expect(faults.map(\.start) == [30, 30] && faults.map(\.end) == [50, 50])
    }

    @Test func showsProcessesOutsideTheCluster() throws {
        var sandbox = Sandbox(SandboxConfiguration(), seed: 1)
        for name in ["n1", "n2"] { _ = try sandbox.call("nodes.add", [.string(name)]) }
        _ = try sandbox.call("databases.create", [["name": "orders", "engine": "postgres", "replicas": 2]])
        try sandbox.wait(.minutes(5))
        _ = try sandbox.call("nodes.kill", ["n1"])
        _ = try sandbox.call("nodes.pause", ["n2", "20s"])
        _ = try sandbox.call("databases.kill", ["orders", "orders-1"])
        try sandbox.wait(.minutes(2))
        let text = TimelineText.lines(TimelinePicture(sandbox), on: .plain).joined(separator: "\n")
        for part in [
            "n1 is down, ongoing.", "n2 is paused for 20 s.", "orders-1 is down, ongoing.",
            "orders: orders-2 is primary.",
        ] { #expect(text.contains(part), "\(text)") }
        #expect(TimelinePicture(sandbox, last: 30).lanes.map(\.name) == ["n1", "orders-1"])
    }

    @Test func theLegendHasEveryMark() {
        let marks = [TimelinePicture.Mark.Kind.lost, .elected, .elected].map {
            TimelinePicture.Mark(time: 5, kind: $0, text: "x")
        }
        let lane = TimelinePicture.Lane(.elections, "a", bars: [.init(start: 0, end: 1, text: "x")], marks: marks)
        let lines = TimelineText.lines(TimelinePicture(lanes: [lane], now: 100), on: Surface(width: 66))
        #expect(lines.contains { $0.contains("a  ") && $0.contains("✱") })
        #expect(lines.contains { $0.contains("✱ several events") })
    }

    /// A primary that is paused and resumed before an election stays primary.
    @Test func showsAPause() throws {
        var cluster = Cluster(Topology(shards: ["rs0"], replicas: 3), generator: Generator(seed: 3), at: 0)
        cluster.advance(to: .seconds(30))
        cluster.inject(.paused(.member(.shard(ShardID(0)), 0)), named: "pause", for: .seconds(4))
        cluster.advance(to: .seconds(100))
        let lane = try #require(TimelinePicture(cluster).lanes.first { $0.group == .elections })
        #expect(lane.bars.map(\.start) == [30] && lane.bars.map(\.end) == [34])
    }
}
