import CloudPlatform
import LabViews
import ShardCluster

/// A Redis database's Sentinels, each beside the member whose host it shares.
///
/// The model only counts them. They are assigned to the members in order, and the unreachable ones to hosts that are
/// down or cut off.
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
            let isRunning = running.contains(host)
            let ink: Ink = isRunning ? .good : .failure
            let (text, box) = label(at: seat, isFirst: host == view.shown.first, on: canvas)
            canvas.group("sentinel-\(host)") {
                canvas.rect(box, .tinted, ink, radius: 9, key: "box")
                canvas.text(text, at: box.centre, .small, ink, anchor: .middle, maxWidth: box.width)
                if !isRunning { canvas.stroke(.line(box.left, box.right), ink) }
            }
        }
    }

    /// Of three members, the first has room above it, and the others to their right.
    private func label(at seat: Point, isFirst: Bool, on canvas: Canvas) -> (text: String, box: Rect) {
        guard !canvas.isNarrow, view.shown.count <= 3 else {
            return ("S", Rect(centre: seat.onCircle(radius: circle.radius + 3, turn: 0.875), 16, 16))
        }
        let centre = isFirst ? seat.moved(-6, -circle.radius - 9) : seat.moved(circle.radius + 30, 6)
        return ("Sentinel", Rect(centre: centre, 62, 18))
    }
}
