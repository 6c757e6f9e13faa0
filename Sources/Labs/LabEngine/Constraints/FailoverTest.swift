import BSON
import LabSandbox
import ShardCluster
import SimKernel

/// Shows why `no-failover` is broken: on a copy of the sandbox, the host that the replica set depends on fails.
struct FailoverTest: Sendable {
    let setName: String
    let isConfigSet: Bool
    private let host: String
    /// The addresses of the set's running members on that host.
    private let members: [String]

    static let duration: Micros = warmUp + outage

    private static let warmUp: Micros = .seconds(5 as Int64)
    private static let outage: Micros = .seconds(30 as Int64)
    private static let database: String = "failover_test"

    /// The risk names no host if members are already down. The primary's host fails then.
    init?(of risk: ReviewedRisk, in cluster: Cluster) {
        let shard = cluster.shards.last { $0.name == risk.subject }
        let set = shard?.replicaSet ?? cluster.configServers
        guard let host = risk.host ?? set.primary.map({ Self.hostName(of: set.members[$0].host) }) else { return nil }
        self.host = host
        members = set.members.filter { !$0.isDown && Self.hostName(of: $0.host) == host }.map(\.host)
        setName = risk.subject
        isConfigSet = shard == nil
    }

    var title: String { "a 30 s outage of \(host.prefix { $0 != "." })" }

    /// Returns the sandbox at the end; nil if the simulation was stopped, or a member could not be killed.
    func run(on original: Sandbox, sampler: (Micros) -> WaitSampler?) -> Sandbox? {
        var sandbox = original
        sandbox.waitsBehindLoads = false
        startWrites(on: &sandbox)
        do {
            try sandbox.wait(Self.warmUp, sampler: sampler(sandbox.now))
            for member in members { _ = try sandbox.call("faults.kill", [.string(member)]) }
            try sandbox.wait(Self.outage, sampler: sampler(sandbox.now))
        } catch {
            return nil
        }
        return sandbox
    }

    /// The client needs a router that reaches the set without a login. Otherwise the test shows only the members.
    private func startWrites(on sandbox: inout Sandbox) {
        var prepared = sandbox
        let reply = prepared.run(
            ["enableSharding": .string(Self.database), "primaryShard": .string(setName)], database: "admin")
        let client: BSONDocument = [
            "name": "test", "from": .string(sandbox.configuration.region), "inserts": 5,
            "collection": .string(Self.database + ".writes"), "writeConcern": ["w": "majority"],
        ]
        guard reply["ok"]?.double == 1, (try? prepared.call("regions.probe", [.document(client)])) != nil else {
            return
        }
        sandbox = prepared
    }

    private static func hostName(of member: String) -> String { String(member.prefix { $0 != ":" }) }
}
