import CloudPlatform
package import LabSandbox
import SimKernel

extension TimelinePicture {
    /// The history of a sandbox's cluster and of its other processes. Optionally only the last `last` seconds and only
    /// one collection's migrations.
    package init(_ sandbox: Sandbox, last: Double? = nil, namespace: String? = nil) {
        let platform = sandbox.platform
        let cluster = platform.hasCluster ? Self.lanes(of: sandbox.cluster, namespace: namespace) : []
        self.init(
            cluster + Self.promotions(in: platform) + Self.outages(in: platform), now: sandbox.now.inSeconds, last: last
        )
    }

    /// One lane per database.
    private static func promotions(in platform: Platform) -> [Lane] {
        platform.promotions().grouped(by: \.database).map { database, promotions in
            Lane(
                .elections, database,
                marks: promotions.map {
                    Mark(time: $0.time.inSeconds, kind: .elected, text: "\($0.member) is primary")
                })
        }
    }

    /// One lane per process.
    private static func outages(in platform: Platform) -> [Lane] {
        platform.outages.grouped(by: \.name).map { name, outages in
            Lane(
                .members, name,
                bars: outages.map {
                    Bar(
                        start: $0.start.inSeconds, end: $0.end?.inSeconds,
                        text: "\(name) is \($0.isPause ? "paused" : "down")")
                })
        }
    }

    /// Drops the bars and marks that ended before the last `last` seconds.
    init(_ lanes: [Lane], now: Double, last: Double?) {
        let from = last.map { max(now - $0, 0) }
        let recent = lanes.map { lane in
            var lane = lane
            lane.bars = lane.bars.filter { ($0.end ?? now) >= from ?? 0 }
            lane.marks = lane.marks.filter { $0.time >= from ?? 0 }
            return lane
        }
        self.init(lanes: recent, now: now, from: from)
    }
}
