import BSON
import ShardCluster
import Signatures
import SimKernel
import Testing

@testable import CloudPlatform
@testable import PlatformCore

/// Tries every numeric and duration option at both ends of its range and next to the minimum. The call must succeed or
/// be refused, and the clock must still advance afterwards.
@Suite struct OptionBoundsTests {
    /// Valid calls, one for each code path that reads options.
    private static let calls: [(method: String, arguments: [BSONValue])] = [
        ("load.start", [["namespace": "shop.items", "batch": 100]]),
        ("regions.probe", [["name": "p", "from": "us-east-1", "collection": "shop.items", "writes": 1]]),
        (
            "regions.users",
            [["name": "u", "users": ["US_EAST_1": 2], "uri": "mongodb://shard-01-a/?replicaSet=shard-01"]]
        ),
        ("pools.create", ["q", ["replicaSet": "shard-01"]]), ("pools.run", [["pool": "p", "clients": 2]]),
        ("pools.run", [["pool": "p", "rate": 5]]),
        ("traffic.service", ["api", ["servers": 2, "time": "5ms"]]), ("traffic.balancer", ["lb", ["to": "web"]]),
        ("traffic.start", ["c", ["to": "web", "rate": 5]]), ("traffic.start", ["c", ["to": "web", "users": 2]]),
        ("traffic.call", ["web/more", ["to": "db"]]), ("traffic.cache", ["web/db", ["size": 5]]),
        ("stress.start", [["to": "web", "users": 2, "duration": "1m"]]),
        ("databases.create", [["name": "b", "engine": "postgres"]]),
        ("databases.create", [["name": "b", "engine": "redis"]]),
        ("databases.configure", ["orders", [:]]), ("databases.load", ["orders", ["reads": 5]]),
        ("rebalancer.insert", [["keys": 100]]), ("rebalancer.configure", [[:]]),
        ("rebalancer.compare", [["keys": 100]]), ("nodes.configure", [[:]]),
        ("elastic.start", [["load": ["shape": "steady", "rate": 50]]]),
        ("scaler.create", ["s", ["target": "nodes", "policy": "AUTOMATIC"]]),
        ("scaler.create", ["s", ["target": "service/web", "policy": "TARGET_TRACKING"]]),
        ("scaler.capacity", [[:]]), ("alerts.add", [["name": "a", "metric": "disk_used", "over": 1]]),
        ("charts.create", [["title": "c", "metric": "disk_used"]]),
        ("cost.compare", [[:]]), ("cost.budget", [["perHour": 1]]), ("cost.estimate", [["cpus": 4]]),
        ("cost.scaling", [["target": 10, "sizes": [["name": "M10", "throughput": 5]]]]),
    ]

    private func world() throws -> World {
        var world = World(shards: 1)
        try world.call("pools.create", "p", ["replicaSet": "shard-01"])
        try world.call("traffic.service", "web", ["servers": 2, "time": "5ms"])
        try world.call("traffic.service", "db", ["time": "1ms"])
        try world.call("traffic.call", "web/db")
        try world.call("databases.create", ["name": "orders", "engine": "postgres"])
        for name in ["n1", "n2"] { try world.call("nodes.add", .string(name)) }
        try world.call("rebalancer.insert", ["keys": 1_000])
        world.wait(.seconds(10))
        return world
    }

    /// The boundary values of an option.
    private func edges(_ kind: MethodOption.Kind) -> [BSONValue] {
        switch kind {
        case .number(let range): [range.lowerBound, range.lowerBound.nextUp, range.upperBound].map { .double($0) }
        case .integer(let range): [range.lowerBound, range.upperBound].map { .int64($0) }
        case .span(let range):
            [Double(range.lowerBound) / 1_000, Double(min(range.upperBound, Span.limit)) / 1_000].map { .double($0) }
        case .document(let options):
            options.flatMap { option in
                edges(option.kind).map { .document(BSONDocument([(option.name, $0)])) }
            }
        default: []
        }
    }

    @Test(arguments: OptionBoundsTests.calls.indices) func boundaryValuesAreAcceptedOrRejected(index: Int) throws {
        let (name, arguments) = Self.calls[index]
        let prepared = try world()
        let method = try #require(
            Platform.namespaces.flatMap { space in space.methods.map { ("\(space.name).\($0.name)", $0) } }
                .first { $0.0 == name }?.1)
        let place = try #require(method.parameters.lastIndex { $0.options != nil })
        var tried = 0
        for option in method.parameters[place].options ?? [] {
            for value in edges(option.kind) {
                var world = prepared
                var arguments = arguments
                var document = try #require(arguments[place].document)
                document[option.name] = value
                arguments[place] = .document(document)
                guard (try? world.platform.call(name, arguments, cluster: &world.cluster)) != nil else { continue }
                tried += 1
                world.wait(.milliseconds(50))
            }
        }
        #expect(tried > 0 || method.parameters[place].options?.allSatisfy { edges($0.kind).isEmpty } == true)
    }
}
