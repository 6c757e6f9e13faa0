import CloudPlatform
package import LabSandbox
import LabViews
import Wording

/// Loads, the connection pools that they wait for, and the database servers at the other end.
package struct PoolsScene: Scene {
    package static let kind = "pools"
    package static let title = "Connection pools"
    package static let keywords = ["pools."]

    let pools: PoolsSnapshot
    /// Names in focus that do not exist yet.
    let planned: [String]
    /// Nil unless a part such as `work/8` gives the milliseconds of CPU that a request needs.
    let cores: CorePanel?
    package let extraParts: [String]

    package static func subjects(in sandbox: Sandbox) -> [String] { sandbox.platform.poolSubjects }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let work = focus.option("work")
        let pools = sandbox.platform.poolsSnapshot(
            of: focus.names.filter { $0 != work?.part }, cluster: sandbox.cluster)
        self.pools = pools
        extraParts = ["surplus", "backlog"] + [work?.part].compactMap(\.self)
        planned = Array(focus.missing(from: Self.subjects(in: sandbox) + extraParts).prefix(3 - pools.clients.count))
        cores = work.flatMap { CorePanel(pools, workMs: $0.value, cluster: sandbox.cluster) }
    }

    package func draw(on canvas: Canvas, target: Self?) {
        guard !pools.clients.isEmpty || !planned.isEmpty else {
            return canvas.placeholder("There are no connection pools yet. pools.create creates one.")
        }
        PoolsDrawing(scene: self, target: target, canvas: canvas).draw()
    }

    var heap: FailureHeap {
        let omitted = FailureHeap.Reason(words: "in other loads", count: pools.omittedFailures)
        return FailureHeap(pools.loads.flatMap(\.failures).map(\.reason) + [omitted])
    }

    var waiting: Int { pools.clients.reduce(0) { $0 + $1.waiting } }
    var staleReads: Int { pools.servers.reduce(0) { $0 + $1.staleReads } }
    var throughput: Double { pools.loads.reduce(0) { $0 + $1.throughput } }
    var isRunning: Bool { pools.loads.contains(where: \.isRunning) }

    package var headlines: [Headline] {
        guard !pools.loads.isEmpty else { return [] }
        var headlines = heap.headline.map { [$0] } ?? []
        if staleReads > 0 {
            headlines.append(Headline(Figure.whole(staleReads), "Stale reads", isFailure: true, measure: "stale"))
        }
        if isRunning {
            headlines.append(Headline(Figure.whole(waiting), "Waiting requests", measure: "waiting"))
        }
        headlines.append(Headline(Figure.compact(throughput.rounded()), "Requests per second", measure: "throughput"))
        return Array(headlines.prefix(2))
    }

    package var level: Level? {
        Level(
            "Waiting requests", Double(waiting), isFailing: pools.loads.contains(where: \.isFailing), measure: "waiting"
        )
    }

    package func level(of measure: String) -> Level? {
        guard measure == "throughput", isRunning else { return nil }
        return Level("Throughput", throughput, unit: "req/s", measure: measure)
    }

    package var tables: [SceneTable] {
        let loads = pools.loads.map { [$0.name, $0.detail, listed($0.clients), "\($0.answered)", "\($0.failed)"] }
        let rows = pools.clients.flatMap { client in
            client.pools.map {
                [client.name, $0.host, "\($0.inUse)", "\($0.open)", "\(client.capacity)", "\($0.queued)"]
            }
        }
        let servers = pools.servers.map {
            [$0.host, $0.role.rawValue, "\($0.connections)", "\($0.reads)", "\($0.staleReads)"]
        }
        return [
            SceneTable("Loads", columns: ["load", "state", "pools", "answered", "failed"], rows: loads),
            SceneTable("Pools", columns: ["pool", "server", "in use", "open", "size", "waiting"], rows: rows),
            SceneTable("Servers", columns: ["server", "role", "connections", "reads", "stale reads"], rows: servers),
            heap.table,
        ] + [cores?.table].compactMap(\.self)
    }
}

extension PoolsSnapshot.Client {
    var waiting: Int { pools.reduce(selecting) { $0 + $1.queued } }

    /// A pool whose connections are all in use while requests wait.
    var exhaustedPool: PoolsSnapshot.Pool? { pools.first { $0.queued > 0 && $0.inUse >= capacity } }
}

extension PoolsSnapshot.Load {
    var failed: Int { failures.reduce(0) { $0 + $1.count } }

    /// "users" for the load `users-2`. A quantity marks the load by this name.
    var kind: String { String(name.prefix { $0 != "-" }) }

    var detail: String { isRunning ? users.map { counted($0, "user") } ?? TrafficWords.rate(rate ?? 0) : "ended" }
}

extension PoolsSnapshot.Server {
    /// The host without its port, and without its domain unless it is an IP address.
    var name: String {
        let isAddress = host.first?.isNumber == true
        return String(host.prefix { $0 != ":" && (isAddress || $0 != ".") })
    }
}

extension PoolsSnapshot.Failures {
    var reason: FailureHeap.Reason {
        let words =
            switch kind {
            case .waitQueueTimeout: "got no connection"
            case .serverSelectionTimeout: "found no server"
            case .other: "had other errors"
            }
        return FailureHeap.Reason(words: words, count: count)
    }
}
