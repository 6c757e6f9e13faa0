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
        guard let settings = view.failoverSettings, !view.shown.isEmpty else { return }
        let hosts = (0..<settings.sentinels).map { view.shown[$0 % view.shown.count] }
        let isHealthy = { (host: Int) in view.group.members[host].condition == .normal }
        let stopped = (hosts.filter(isHealthy) + hosts.filter { !isHealthy($0) }).dropFirst(settings.runningSentinels)
        for host in view.shown.prefix(settings.sentinels) {
            guard let seat = circle.seat(of: host) else { continue }
            let count = hosts.count { $0 == host }
            let running = count - stopped.count { $0 == host }
            let isRunning = running > 0
            let ink: Ink = isRunning ? .good : .failure
            let (text, box) = label(
                of: isRunning ? running : count, at: seat, isFirst: host == view.shown.first, on: canvas)
            canvas.group("sentinel-\(host)") {
                canvas.rect(box, .tinted, ink, radius: 9, key: "box")
                canvas.text(text, at: box.centre, .small, ink, anchor: .middle, maxWidth: box.width)
                if !isRunning { canvas.stroke(.line(box.left, box.right), ink) }
            }
        }
    }

    /// Of three members, the first has room above it, and the others to their right.
    private func label(of count: Int, at seat: Point, isFirst: Bool, on canvas: Canvas) -> (text: String, box: Rect) {
        guard !canvas.isNarrow, view.shown.count <= 3 else {
            let centre = seat.onCircle(radius: circle.radius + 3, turn: 0.875)
            guard count > 1 else { return ("S", Rect(centre: centre, 16, 16)) }
            return ("\(count) S", Rect(centre: centre.moved(-9, 0), 28, 16))
        }
        let width = count == 1 ? 62.0 : 82
        let centre = isFirst ? seat.moved(-6, -circle.radius - 9) : seat.moved(circle.radius + width / 2 - 1, 6)
        return (count == 1 ? "Sentinel" : "\(count) Sentinels", Rect(centre: centre, width, 18))
    }
}
