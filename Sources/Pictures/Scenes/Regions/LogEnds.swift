import BSON
import CloudPlatform
import LabSandbox
import LabViews
import ShardCluster
import Wording

/// The ends of the members' logs, one cell for each write. While a member is down, they show where its log branches.
struct LogEnds: Equatable {
    private let group: ReplicaGroup
    private let down: ReplicaMember?
    /// Whether each write needs a copy on the member that is down.
    private let isAwaited: Bool
    /// The acknowledged writes that the new primary lacks. Until there is one, the old one could still return.
    private let lost: Int?
    /// The end of the writes that the member that is down shares with another.
    private let branch: Int?
    /// The position of the first cell.
    private let start: Int
    private let cells: Int

    static let part: String = "logs"
    private static let sharedCells: Int = 3
    private static let cellCounts: ClosedRange<Int> = 14...28

    init(_ group: ReplicaGroup, client: RegionalClient?, in sandbox: Sandbox) {
        self.group = group
        let running = group.members.filter { $0.state != .down }.compactMap(\.log)
        let end = running.map(\.length).max() ?? 0
        down = group.members.first { $0.state == .down && $0.log != nil }
        isAwaited = down != nil && client?.requiredCopies ?? 0 > running.count
        lost = down != nil && group.primary != nil ? client?.lostWrites(in: sandbox) : nil
        branch = down?.log.map { min($0.shared, end) }
        cells = min(max(Self.sharedCells + (lost ?? 0), Self.cellCounts.lowerBound), Self.cellCounts.upperBound)
        start = max(0, branch.map { $0 - Self.sharedCells } ?? end - cells)
    }

    var failure: String? {
        guard let down, group.primary != nil else { return nil }
        if isAwaited { return "Each write waits for a copy on \(down.name), which is down." }
        guard let lost, lost > 0 else { return nil }
        return "\(down.name) went down before another member had \(countedWrites(lost, "acknowledged"))."
    }

    private func note(on index: Int, log: ReplicaLog, isShort: Bool) -> (text: String, ink: Ink) {
        guard let branch, let down else { return (isShort ? "last writes" : "hollow: only here", .dim) }
        if group.members[index] == down {
            guard let lost else { return (log.length > branch ? "only here" : "", .warning) }
            guard lost > 0 else { return ("none lost", .good) }
            return (isShort ? "\(lost) lost" : "\(lost) acknowledged, lost", .failure)
        }
        if isAwaited, index == group.primary {
            return (isShort ? "writes wait" : "writes wait for \(down.name)", .failure)
        }
        return (log.length > branch ? "newer writes" : "no newer write", .dim)
    }

    func draw(_ index: Int, in box: Rect, on canvas: Canvas) {
        guard let log = group.members[index].log else { return }
        let isDown = group.members[index] == down
        let lostEnd = isDown ? (branch ?? 0) + (lost ?? 0) : 0
        let pitch = box.width / Double(cells)
        for position in start..<max(start, min(max(log.length, lostEnd), start + cells)) {
            let cell = Rect(box.x + Double(position - start) * pitch, box.y + 2, pitch - 2, 11)
            let term = Ink.term(log.term(at: position))
            if position < branch ?? log.settled {
                canvas.rect(cell, .solid, branch == nil ? term : .dim, radius: 2)
            } else if position < lostEnd {
                canvas.rect(cell, .outline, .failure, radius: 2)
                canvas.stroke(.cross(cell.centre, size: min(3, cell.width / 3)), .failure)
            } else {
                let isConfirmed = position < log.settled && !isAwaited
                canvas.rect(cell, isConfirmed ? .solid : .outline, isDown ? .dim : term, radius: 2)
            }
        }
        if let branch {
            let x = box.x + Double(branch - start) * pitch - 1
            canvas.stroke(.line(Point(x, box.y), Point(x, box.y + 15)), .text)
        }
        let (text, ink) = note(on: index, log: log, isShort: box.width < 150)
        canvas.text(text, at: Point(box.centre.x, box.y + 23), .small, ink, anchor: .middle, maxWidth: box.width + 14)
    }
}

extension RegionalClient {
    /// Only the clients know them all, because a crash also removes the end of the member's own log.
    fileprivate func lostWrites(in sandbox: Sandbox) -> Int? {
        var copy = sandbox
        let report = try? copy.call(kind == .probe ? "regions.figures" : "regions.report", [.string(name)])
        return report?.document?["lostWrites"]?.int64.map { Int($0) }
    }
}
