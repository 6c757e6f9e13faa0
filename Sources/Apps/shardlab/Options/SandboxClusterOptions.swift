import ArgumentParser
import BSON
import Foundation
import LabSandbox
import SimKernel

/// The cluster of `shardlab sandbox`.
struct SandboxClusterOptions: ParsableArguments {
    @Option(help: ArgumentHelp("The number of shards. Use 0 for a replica set without routers.", valueName: "count"))
    var shards = 2

    @Option(help: ArgumentHelp("The number of members in each replica set: 1, 3, 5 or 7.", valueName: "count"))
    var replicas = 3

    @Option(help: ArgumentHelp("The number of routers.", valueName: "count"))
    var routers = 1

    @Option(help: "The seed for latencies and elections.")
    var seed: UInt64 = 1

    @Option(help: "Start the clock at this date, such as 2026-01-01 or 2026-01-01T09:30:00Z. (default: now)")
    var date: String?

    func validate() throws {
        guard (0...Limits.shards).contains(shards) else {
            throw ValidationError("--shards must be between 0 and \(Limits.shards).")
        }
        guard (1...Limits.replicas).contains(replicas), replicas % 2 == 1 else {
            throw ValidationError("--replicas must be 1, 3, 5 or 7.")
        }
        guard (1...Limits.routers).contains(routers) else {
            throw ValidationError("--routers must be between 1 and \(Limits.routers).")
        }
        guard shards > 0 || routers == 1 else { throw ValidationError("--routers requires at least one shard.") }
        _ = try start()
    }

    func sandbox(authorization: Bool) throws -> Sandbox {
        let configuration = SandboxConfiguration(
            shards: max(1, shards), replicas: replicas, names: shards == 0 ? ["rs0"] : nil, routers: routers,
            authorization: authorization, maxLifetime: Limits.standaloneTime)
        return Sandbox(configuration, seed: seed, at: try start(), sharded: shards > 0)
    }

    private func start() throws -> Micros {
        guard let date else { return max(0, VirtualDate.time(ms: Int64(Date().timeIntervalSince1970 * 1_000))) }
        let end: Int64 = CalendarTime.day(year: 2_038, month: 1, day: 1) * 86_400_000
        guard let ms = CalendarTime.milliseconds(date.contains("T") ? date : date + "T00:00:00Z"),
            (VirtualDate.epochMs..<end).contains(ms)
        else {
            throw ValidationError(
                "--date must be in the years 2026 to 2037, such as 2026-01-01 or 2026-01-01T09:30:00Z.")
        }
        return VirtualDate.time(ms: ms)
    }
}
