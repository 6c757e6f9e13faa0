import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The ends of the members' logs, one cell for each write. While a member is down, they show where its log branches.
struct LogEnds: Equatable {
    private let group: ReplicaGroup
    /// The position of the first cell.
    private let start: Int
    private let cells: Int
    /// The last write of the member that is down which another member has too.
    private let branch: Int?
    private let down: ReplicaMember?
    /// Whether each write needs a copy on the member that is down.
    private let isAwaited: Bool

    static let part: String = "logs"
    private static let sharedCells: Int = 3
    private static let cellCounts: ClosedRange<Int> = 14...28

    /// - Parameter requiredCopies: The clients' `w`, if it is a number.
    init(_ group: ReplicaGroup, requiredCopies: Int?) {
        self.group = group
        let running = group.members.filter { $0.state != .down }.compactMap(\.log)
        let end = running.map(\.length).max() ?? 0
        down = group.members.first { $0.state == .down && $0.log != nil }
        isAwaited = down != nil && requiredCopies ?? 0 > running.count
        branch = down?.log.map { min($0.shared, end) }
        let length = (down?.log?.length ?? 0) - (branch ?? 0) + Self.sharedCells
        cells = min(max(length, Self.cellCounts.lowerBound), Self.cellCounts.upperBound)
        start = max(0, branch.map { $0 - Self.sharedCells } ?? end - cells)
    }

    /// What happened to the writes after the branch.
    func note(on index: Int, isShort: Bool = false) -> (text: String, ink: Ink) {
        let member = group.members[index]
        guard let log = member.log else { return ("", .dim) }
        guard let branch else { return (isShort ? "last writes" : "last writes; hollow: only here", .dim) }
        guard member.state == .down else {
            if let down, isAwaited, index == group.primary {
                return (isShort ? "writes wait" : "writes wait for \(down.name)", .failure)
            }
            return (log.length > branch ? "newer writes" : "no newer write", .dim)
        }
        let count = log.atRisk
        guard count > 0 else { return (isShort ? "none lost" : "no acknowledged write lost", .good) }
        let fate = group.primary == nil ? "only here" : "lost"
        return (isShort ? "\(count) \(fate)" : "\(count) acknowledged, \(fate)", lossInk)
    }

    /// Until there is a new primary, the old one could still return with its writes.
    private var lossInk: Ink { group.primary == nil ? .warning : .failure }

    var failure: String? {
        guard let down, group.primary != nil else { return nil }
        if isAwaited { return "Each write waits for a copy on \(down.name), which is down." }
        let lost = down.log?.atRisk ?? 0
        return lost > 0 ? "Only \(down.name) had \(countedWrites(lost, "acknowledged")) when it went down." : nil
    }

    func draw(_ index: Int, in box: Rect, on canvas: Canvas) {
        let member = group.members[index]
        guard let log = member.log else { return }
        let pitch = box.width / Double(cells)
        for position in start..<max(start, min(log.length, start + cells)) {
            let cell = Rect(box.x + Double(position - start) * pitch, box.y, pitch - 2, 12)
            let term = Ink.term(log.term(at: position))
            if position < branch ?? log.settled {
                canvas.rect(cell, .solid, branch == nil ? term : .dim, radius: 2)
            } else if member.state != .down {
                canvas.rect(cell, position < log.settled && !isAwaited ? .solid : .dashed, term, radius: 2)
            } else if position < log.length - log.atRisk {
                canvas.rect(cell, .dashed, .dim, radius: 2)
            } else {
                canvas.rect(cell, .outline, lossInk, radius: 2)
                canvas.stroke(.cross(cell.centre, size: min(3, cell.width / 3)), lossInk)
            }
        }
        if let branch {
            let x = box.x + Double(branch - start) * pitch - 1
            canvas.stroke(.line(Point(x, box.y - 3), Point(x, box.y + 15)), .text)
        }
        let (text, ink) = note(on: index, isShort: box.width < 160)
        canvas.text(text, at: Point(box.centre.x, box.y + 22), .small, ink, anchor: .middle, maxWidth: box.width + 8)
    }
}
