import CloudPlatform
package import LabSandbox
import LabViews
import SimKernel
import Wording

/// A run of the scale-out script: its clients, batch times and shards over one time axis.
package struct LoadTestScene: Scene {
    package static let kind: String = "load-test"
    package static let title: String = "Load test"
    package static let keywords: [String] = []

    let run: LoadTestSnapshot?

    package static func subjects(in sandbox: Sandbox) -> [String] {
        sandbox.platform.loadTestSnapshot(sandbox.cluster)?.shards.map(\.name) ?? []
    }

    package static func handles(in focus: Focus) -> [SceneHandle.Kind] { [.moment] }

    package init(_ sandbox: Sandbox, focus: Focus) { run = sandbox.platform.loadTestSnapshot(sandbox.cluster) }

    package var caption: String {
        guard let run else { return "The load test has not started." }
        let size =
            "\(counted(run.clientsSince.count, "client")) on \(counted(run.shards.count { $0.joined ?? .max <= run.end }, "shard"))"
        guard run.isRunning else { return "The test ended at minute \(run.minute(run.end)), with \(size)." }
        let starting = run.shards.first { $0.joined == nil }.map { ", while Atlas starts \($0.name)" }
        return "Minute \(run.minute(run.end)): \(size)\(starting ?? "")."
    }

    package var headlines: [Headline] { [Headline(Figure.whole(Int(run?.documents ?? 0)), "Inserted documents")] }

    package var showsHistory: Bool { true }

    package var level: Level? {
        run?.durations.last.map { Level("Batch time", $0.value, unit: "s", measure: "batchTime") }
    }

    package var extents: [Scale: Double] {
        guard let run else { return [:] }
        return [
            .nodeSize: Double(run.shards.map(\.bytes).max() ?? 0), .batchTime: run.durations.max(from: run.began) ?? 0,
        ]
    }

    package var tables: [SceneTable] {
        guard let run else { return [] }
        let phases = run.phases.map { clients, from, to -> [String] in
            [
                "\(clients)", "\(run.minute(from))",
                run.durations.mean(from: from, to: to).map(Figure.span(seconds:)) ?? "",
            ]
        }
        let shards = run.shards.map { shard -> [String] in
            [
                shard.name, shard.joined.map { "\(run.minute($0))" } ?? "starting", "\(shard.chunks)",
                Figure.bytes(shard.bytes),
            ]
        }
        return [
            SceneTable("Load", columns: ["Clients", "From minute", "Mean batch time"], rows: phases),
            SceneTable("Shards", columns: ["Shard", "From minute", "Chunks", "Data"], rows: shards),
        ]
    }

    package func events(since earlier: Self) -> [SceneEvent] {
        guard let run, let old = earlier.run, run.began == old.began else { return [] }
        var news = zip(run.shards, old.shards).filter { $0.joined != $1.joined }.map {
            "\($0.0.name) is running, but has no data yet"
        }
        news += run.shards.dropFirst(old.shards.count).map { "\($0.name) was requested" }
        if run.clientsSince.count > old.clientsSince.count { news.append("client \(run.clientsSince.count) joins") }
        return news.map { SceneEvent("Minute \(run.minute(run.end)): \($0).") }
    }

    package func draw(on canvas: Canvas, target: Self?) {
        guard let run else { return canvas.placeholder(caption) }
        canvas.ownBounds = Rect(0, 0, canvas.pick(720, narrow: 352), canvas.pick(350, narrow: 300))
        LoadTestDrawing(run: run, canvas: canvas).draw()
    }
}

extension LoadTestSnapshot {
    func minute(_ time: Micros) -> Int { Int((max(time - began, 0).inSeconds / 60).rounded()) }

    /// The periods with the same number of clients.
    var phases: [(clients: Int, from: Micros, to: Micros)] {
        zip(1..., zip(clientsSince, clientsSince.dropFirst() + [end])).filter { $1.0 < $1.1 }.map { ($0, $1.0, $1.1) }
    }
}
