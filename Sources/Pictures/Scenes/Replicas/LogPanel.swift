import CloudPlatform
import LabViews
import ShardCluster

/// Each member's log as a row of cells in the colours of their terms.
struct LogPanel {
    /// The right column: a heading, a row for each member, and `ReplicaCard` below them.
    static let area = Rect(466, 0, 254, 204)

    private let view: ReplicaView
    private let window: LogWindow
    /// The entries that a rollback has just removed.
    private let falling: ReplicaLog.Stretch?

    private static let fallSeconds = 4.0
    private static let cellsStart = area.x + 22
    private static let pitch = (area.maxX - cellsStart) / Double(LogWindow.cells)

    init(_ view: ReplicaView) {
        self.view = view
        let logs = view.shown.compactMap { view.group.members[$0].log }
        falling = view.loss.flatMap { $0.age < Self.fallSeconds ? $0.removed : nil }
        let branch = logs.first { $0.shared < $0.length }.map { $0.shared..<$0.length }
        let rate = view.clients.reduce(0) { $0 + ($1.kind == .load ? 0 : $1.writes) }
        window = LogWindow(logs, branch: falling?.positions ?? branch, writesPerSecond: rate)
    }

    static func rows(_ count: Int, maxHeight: Double) -> [Rect] {
        Rect(area.x, 42, area.width, area.height - 42).rows(count, gap: count > 5 ? 4 : 10, maxHeight: maxHeight)
    }

    func draw(on canvas: Canvas) {
        let title = canvas.text("Logs", at: Point(Self.area.x, 8), .bold, maxWidth: 60)
        canvas.text(
            "one cell: \(countedWrites(window.cellSize))", at: title.right.moved(8, 0), .small, maxWidth: 205,
            key: "scale")
        let legend = view.isDatabase ? "hollow: not sent or not applied yet" : "hollow: not on a majority yet"
        canvas.text(legend, at: Point(Self.area.x, 25), .small, maxWidth: Self.area.width)
        for (index, row) in zip(view.shown, Self.rows(view.shown.count, maxHeight: 32)) {
            let member = view.group.members[index]
            canvas.group("log-" + member.name) {
                canvas.text(view.letter(index), at: row.left, .bold, maxWidth: 20)
                guard let log = member.log, log.length > 0 else {
                    let text =
                        member.role == .arbiter ? "stores no data" : member.log == nil ? "no data yet" : "no writes yet"
                    canvas.text(text, at: Point(Self.cellsStart, row.centre.y), .small, maxWidth: 200)
                    return
                }
                draw(log, of: member, in: row, on: canvas)
            }
        }
    }

    private func draw(_ log: ReplicaLog, of member: ReplicaMember, in row: Rect, on canvas: Canvas) {
        let lostMember = view.loss?.member == member.name
        let fallen = lostMember ? falling : nil
        var end = fallen.map { min($0.positions.lowerBound, log.length) } ?? log.length
        if end > window.positions.upperBound {
            end = window.positions.upperBound - 2 * window.cellSize
            let more = "+" + Figure.count(log.length - end).filter { $0 != " " }
            canvas.text(
                more, at: row.right, .small, .term(log.term(at: end)), anchor: .end, maxWidth: 2 * Self.pitch,
                key: "more")
        }
        for (cell, positions) in cells(0..<end) {
            let last = positions.upperBound - 1
            let term = log.term(at: last)
            // A database counts these writes as lost at the failover, although the old primary still has them.
            let isLost = view.isDatabase && lostMember && last >= log.shared
            // A busy database always has a few writes on their way, which must not empty a cell of hundreds.
            let decisive = view.isDatabase ? (positions.lowerBound + last) / 2 : last
            let fill: Fill = isLost ? .tinted : decisive < log.settled ? .solid : .dashed
            canvas.rect(box(cell, positions, in: row), fill, isLost ? .failure : .term(term), key: "\(term)-\(cell)")
        }
        guard let fallen, let age = view.loss?.age else { return }
        for (cell, positions) in cells(fallen.positions) {
            var box = box(cell, positions, in: row)
            let share = age / Self.fallSeconds
            box = Rect(box.x, box.y + box.height * share, box.width, box.height * (1 - share))
            canvas.rect(box, .tinted, .failure, key: "\(fallen.term)-\(cell)-lost")
            if box.width > 14, box.height > 14 { canvas.stroke(.cross(box.centre), .failure) }
        }
    }

    /// The visible cells that some positions touch, each with its part of them.
    private func cells(_ positions: Range<Int>) -> [(cell: Int, positions: Range<Int>)] {
        (window.firstCell..<window.firstCell + LogWindow.cells).compactMap { cell in
            let part = (cell * window.cellSize..<(cell + 1) * window.cellSize).clamped(to: positions)
            return part.isEmpty ? nil : (cell, part)
        }
    }

    /// A cell that is not full yet is narrower.
    private func box(_ cell: Int, _ positions: Range<Int>, in row: Rect) -> Rect {
        let share = { (position: Int) in Double(position - cell * window.cellSize) / Double(window.cellSize) }
        let (left, full) = (Self.cellsStart + Double(cell - window.firstCell) * Self.pitch, Self.pitch - 3)
        let width = max((share(positions.upperBound) - share(positions.lowerBound)) * full, 5)
        return Rect(left + min(share(positions.lowerBound) * full, full - width), row.y, width, row.height)
    }
}
