import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The cores of the server that all pools lead to, each filled as far as it is busy, above the requests that wait.
struct CorePanel: Equatable {
    let host: String
    let count: Int
    /// From 0 to 1.
    let utilisation: Double
    /// The requests at the server for which there is no core. Slow ones need none while they wait.
    let queued: Int

    static let height: Double = 88
    private static let maxBoxes: Int = 8

    /// - Parameter workMs: The CPU time of one request. Times the throughput, it gives the number of busy cores.
    init?(_ snapshot: PoolsSnapshot, workMs: Double, cluster: Cluster) {
        let pools = snapshot.clients.flatMap(\.pools)
        guard let host = pools.first?.host, pools.allSatisfy({ $0.host == host }), snapshot.servers.count <= 3 else {
            return nil
        }
        let tiers: [String] = cluster.shards.map(\.replicaSet).compactMap { set in
            set.members.firstIndex { $0.host == host }.map(set.tier)
        }
        guard let tier = tiers.first.flatMap(Tier.named) else { return nil }
        let throughput = snapshot.loads.filter(\.isRunning).reduce(0) { $0 + $1.throughput }
        let present = pools.flatMap(\.slots).count {
            if case .busy(let request) = $0 { !request.isSlow } else { false }
        }
        self.host = host
        count = tier.vCPUs
        utilisation = min(throughput * workMs / 1_000 / Double(count), 1)
        queued = max(present - count, 0)
    }

    var table: SceneTable {
        let row: [String] = [host, "\(count)", Figure.percent(1 - utilisation), "\(queued)"]
        return SceneTable("Cores", columns: ["server", "cores", "idle", "waiting"], rows: [row])
    }

    func draw(in area: Rect, on canvas: Canvas) {
        // Idle cores explain a low throughput, and a queue explains a long time in the database.
        let isWasteful = canvas.misses("throughput") && utilisation < 0.95
        let isCrowded = canvas.misses("backlog") && queued > 0
        let boxes = Rect(area.x, area.y, area.width, 28).columns(min(count, Self.maxBoxes), gap: 5)
        for (index, box) in boxes.enumerated() {
            let fill: Fill = isWasteful ? .tinted : .outline
            canvas.rect(box, fill, isWasteful ? .failure : .rule, key: "core-\(index)")
            let busy = Rect(box.x, box.y, box.width * utilisation, box.height)
            canvas.rect(busy, .solid, .owner(1), key: "busy-\(index)")
        }
        canvas.text(
            "\(counted(count, "core")), \(Figure.percent(1 - utilisation)) idle",
            at: Point(area.x, area.y + 40), .small, isWasteful ? .failure : .text, maxWidth: area.width, key: "idle")
        guard queued > 0 else { return }
        let ink: Ink = isCrowded ? .failure : .dim
        let dots = Array(repeating: RequestDot(ink: ink), count: min(queued, 16))
        canvas.queue(dots, of: queued, head: Point(area.maxX, area.y + 61), length: area.width)
        canvas.text(
            "wait for core or disk", at: Point(area.maxX, area.y + 76), .small, ink, anchor: .end, maxWidth: area.width,
            key: "queue")
    }
}
