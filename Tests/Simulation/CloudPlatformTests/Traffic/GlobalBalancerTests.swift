import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel
import Testing

@testable import CloudPlatform
@testable import TrafficModel

@Suite struct GlobalBalancerTests {
    private func world() throws -> World {
        var world = World(shards: 0)
        for name in ["eu", "us"] {
            try world.call("traffic.service", .string(name), ["time": "5ms"])
            try world.call("traffic.balancer", .string("lb-\(name)"), ["to": .string(name)])
        }
        try world.call("traffic.global", "world", ["to": ["lb-eu", "lb-us"], "policy": "failover", "interval": "1h"])
        return world
    }

    @Test func aNewIntervalTakesEffectAtOnce() throws {
        var world = try world()
        try world.call("traffic.configure", "world", ["interval": "2s"])
        try world.call("traffic.kill", "eu-1")
        world.wait(.seconds(5 as Int64))
        #expect(world.platform.traffic.globals[0].members.map(\.isUp) == [false, true])
        #expect(world.platform.traffic.globals[0].settings.policy == .failover)
    }

    @Test func configuringTwiceDoesNotDoubleTheChecks() throws {
        var world = try world()
        try world.call("traffic.configure", "world", ["interval": "2s", "fall": 3])
        try world.call("traffic.configure", "world", ["ttl": "1s"])
        try world.call("traffic.kill", "eu-1")
        world.wait(.seconds(5 as Int64))
        #expect(world.platform.traffic.globals[0].members[0].check.against == 2)
    }

    @Test func membersKeepTheirHealthWhenTheyAreReordered() throws {
        var world = try world()
        try world.call("traffic.configure", "world", ["interval": "1s"])
        try world.call("traffic.kill", "eu-1")
        world.wait(.seconds(5 as Int64))
        try world.call("traffic.configure", "world", ["to": ["lb-us", "lb-eu"]])
        #expect(world.platform.traffic.globals[0].members.map(\.isUp) == [true, false])
    }

    @Test func eachKindOfBalancerRefusesTheOptionsOfTheOther() throws {
        var world = try world()
        #expect(throws: CommandError.self) { try world.call("traffic.configure", "world", ["algorithm": "random"]) }
        #expect(throws: CommandError.self) { try world.call("traffic.configure", "lb-eu", ["interval": "2s"]) }
        #expect(throws: CommandError.self) { try world.call("traffic.configure", "world", ["to": "nowhere"]) }
        #expect(world.platform.traffic.globals[0].members.count == 2)
    }

}
