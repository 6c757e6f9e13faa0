import BSON
import ShardCluster
import SimKernel
import Testing

@testable import LabSandbox

/// Commands of external clients, which never move the clock.
@Suite struct ClientTests {
    private static let client = ClientID(connection: 1)
    private static let insert: BSONDocument = [
        "insert": "a", "documents": [["text": .string(String(repeating: "x", count: 400_000))]],
    ]

    private func begin(_ document: BSONDocument, in sandbox: inout Sandbox, database: String = "db") -> ClientAnswer? {
        sandbox.begin(ClientCommand(client: Self.client, node: .router(0), database: database, document: document))
    }

    @Test func aReplyIsHeldOnlyWhileAFaultApplies() throws {
        var sandbox = Sandbox(SandboxConfiguration(), seed: 1)
        #expect(try #require(begin(["ping": 1], in: &sandbox)).latency > 0)
        #expect(sandbox.now == 0)
        _ = try sandbox.call("faults.slowDisk", ["shard-01-b", 50])
        #expect(begin(["ping": 1], in: &sandbox) == nil)
        #expect(sandbox.poll().isEmpty)
        sandbox.advanceClock(to: .milliseconds(10))
        #expect(sandbox.poll().map(\.latency) == [0])
        #expect(sandbox.parked.compactMap(\.client).isEmpty)
    }

    @Test func theReplyForAClosedConnectionIsDropped() {
        var sandbox = Sandbox(SandboxConfiguration(), seed: 1)
        _ = sandbox.run(["shardCollection": "db.a", "key": ["k": 1]], database: "admin")
        let other: String =
            sandbox.run(["find": "databases"], database: "config").description.contains("shard-01")
            ? "shard-02" : "shard-01"
        let move: BSONDocument = ["moveChunk": "db.a", "find": ["k": 1], "to": .string(other)]
        #expect(begin(move, in: &sandbox, database: "admin") == nil)
        sandbox.close(Self.client)
        sandbox.advanceClock(to: .minutes(1))
        #expect(sandbox.poll().isEmpty)
        #expect(sandbox.cluster.operations.ids.isEmpty)
    }

    @Test func theAgeCountsFromTheStartDate() {
        let start: Micros = .hours(24 * 365)
        var sandbox = Sandbox(SandboxConfiguration(maxLifetime: .hours(1)), seed: 1, at: start)
        sandbox.advanceClock(to: start + .minutes(59))
        #expect(begin(["ping": 1], in: &sandbox)?.reply?["ok"] == .double(1))
        sandbox.advanceClock(to: start + .hours(1_000))
        #expect(sandbox.now < start + .minutes(61))
        #expect(begin(["ping": 1], in: &sandbox)?.reply?["errmsg"]?.string == sandbox.reasonToStopClock)
        #expect(sandbox.reasonToStopClock != nil)
    }

    @Test func aFullSandboxRefusesWritesAndAllowsReads() {
        var sandbox = Sandbox(SandboxConfiguration(memoryLimitBytes: 4 << 20), seed: 1)
        let codes: [Int64?] = (0..<20).map { _ in begin(Self.insert, in: &sandbox)?.reply?["code"]?.int64 }
        #expect(codes.first == .some(nil))
        #expect(codes.last == 146)
        #expect(begin(["count": "a"], in: &sandbox)?.reply?["ok"] == .double(1))
    }
}
