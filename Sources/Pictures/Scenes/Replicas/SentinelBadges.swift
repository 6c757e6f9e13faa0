import CloudPlatform
import LabViews
import ShardCluster

/// A Redis database's Sentinels, each beside the member whose host it shares.
///
/// The model only counts them. They are dealt out in the members' order, and those that are out of reach are the ones
/// on hosts that are down or cut off.
struct SentinelBadges {
    let view: ReplicaView
    let circle: MemberCircle

    func draw(on canvas: Canvas) {
        guard let settings = view.failoverSettings, settings.sentinels <= view.shown.count else { return }
        let hosts = view.shown.prefix(settings.sentinels)
        let isHealthy = { (host: Int) in view.group.members[host].condition == .normal }
        let running = (hosts.filter(isHealthy) + hosts.filter { !isHealthy($0) }).prefix(settings.runningSentinels)
        for host in hosts {
            guard let seat = circle.seat(of: host) else { continue }
            let isRunning: Bool = running.contains(host)
            let centre: Point = seat.onCircle(radius: circle.radius + canvas.pick(4, narrow: 2), turn: 0.875)
            canvas.group("sentinel-\(host)") {
                let box = Rect(centre.x - canvas.pick(54, narrow: 8), centre.y - 9, canvas.pick(62, narrow: 16), 18)
                canvas.rect(box, .tinted, isRunning ? .good : .failure, radius: 9, key: "box")
                canvas.text(
                    canvas.pick("Sentinel", narrow: "S"), at: box.centre, .small, isRunning ? .good : .failure,
                    anchor: .middle, maxWidth: box.width)
                if !isRunning { canvas.stroke(.line(box.left, box.right), .failure) }
            }
        }
    }
}
