import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// Each member's log as a row of cells in the colours of their terms.
struct LogPanel {
    let extents: [Scale: Double]

    private let view: ReplicaView
    private let window: LogWindow
    /// The entries that a rollback has just removed.
    private let falling: ReplicaLog.TermSpan?

    private static let fallSeconds = 4.0

    init(_ view: ReplicaView, extents shared: [Scale: Double] = [:]) {
        self.view = view
        let logs = view.shown.compactMap { view.group.members[$0].log }
        falling = view.loss.flatMap { $0.age < Self.fallSeconds ? $0.removed : nil }
        let branch = logs.first { $0.shared < $0.length }.map { $0.shared..<$0.length }
        let rate = view.clients.reduce(0) { $0 + ($1.kind == .load ? 0 : $1.writes) }
        let diverged: Range<Int>? = falling?.positions ?? branch
        // Prefer the cell size of a diverged log: cells sized for a long lag would hide its few writes, which matter
        // more.
        let size: Int? = (shared[.divergedLogCell] ?? shared[.logCell]).map { Int($0) }
        window = LogWindow(
            logs, branch: diverged, writesPerSecond: rate, origin: Self.firstFailover(in: view), cellSize: size)
        let scale: Scale = diverged == nil ? .logCell : .divergedLogCell
        extents = [scale: Double(window.cellSize)]
    }

    /// The start of the first term that began while the clients wrote. A step about terms keeps it in view.
    private static func firstFailover(in view: ReplicaView) -> Int? {
        guard view.showsTerms, let log = view.primary?.log else { return nil }
        let written: Int = view.clients.reduce(0) { $0 + ($1.reads == 0 ? $1.answered : 0) }
        return log.termSpans.dropFirst().map(\.positions.lowerBound).first { $0 >= log.length - written }
    }

    /// Whether the cells of writes at risk are marked.
    private var marksRisk: Bool { !view.isDatabase && view.memberAtRisk != nil }

    private static func pitch(in row: Rect) -> Double { (row.width - 22) / Double(LogWindow.cells) }

    private func drawHeading(in panel: MemberPanel) {
        let (canvas, area) = (panel.canvas, panel.area)
        let scale: String = "one cell: \(countedWrites(window.cellSize))"
        guard !canvas.isNarrow else {
            let legend: String = view.isDatabase ? "hollow: not applied yet" : "hollow: no majority yet"
            return panel.drawShortHeading("Logs", notes: [scale, marksRisk ? "\u{2713} acknowledged" : legend])
        }
        let title = canvas.text("Logs", at: Point(area.x, 8), .bold, maxWidth: 60, key: "title")
        canvas.text(scale, at: title.right.moved(8, 0), .small, maxWidth: 205, key: "scale")
        var legend = view.isDatabase ? "hollow: not sent or not applied yet" : "hollow: not on a majority yet"
        if marksRisk { legend = "\u{2713} acknowledged without a majority" }
        canvas.text(legend, at: Point(area.x, 25), .small, maxWidth: area.width)
    }

    func draw(in panel: MemberPanel) {
        let canvas: Canvas = panel.canvas
        drawHeading(in: panel)
        for (index, row) in panel.rows(maxHeight: 32) {
            let member = view.group.members[index]
            canvas.named(view.names(of: member)) {
                canvas.group("log-" + member.name) {
                    panel.drawLetter(of: index, in: row, key: "letter")
                    guard let log = member.log, log.length > 0 else {
                        let text =
                            member.role == .arbiter
                            ? "stores no data" : member.log == nil ? "no data yet" : "no writes yet"
                        canvas.text(text, at: row.left.moved(22, 0), .small, maxWidth: row.width - 22)
                        return
                    }
                    draw(log, of: member, in: row, on: canvas)
                }
            }
        }
    }

    private func draw(_ log: ReplicaLog, of member: ReplicaMember, in row: Rect, on canvas: Canvas) {
        let lostMember = view.loss?.member == member.name
        let fallen = lostMember ? falling : nil
        var end = fallen.map { min($0.positions.lowerBound, log.length) } ?? log.length
        if end > window.positions.upperBound {
            let covered: Int = canvas.pick(2, narrow: 4)
            end = window.positions.upperBound - covered * window.cellSize
            let more = "+" + Self.shortCount(log.length - end)
            canvas.text(
                more, at: row.right, .small, .term(log.term(at: end)), anchor: .end,
                maxWidth: Double(covered) * Self.pitch(in: row),
                key: "more")
        }
        // A cell is divided where a term ends, so that the same entries have the same colour in every log.
        let borders: [Int] = ([0, end] + log.termSpans.dropFirst().map { min($0.positions.lowerBound, end) }).sorted()
        for (cell, positions) in zip(borders, borders.dropFirst()).flatMap({ cells($0..<$1) }) {
            let last = positions.upperBound - 1
            let term = log.term(at: last)
            // A database counts these writes as lost at the failover, although the old primary still has them.
            let isLost = view.isDatabase && lostMember && last >= log.shared
            // A busy database always has a few writes in flight, which must not make a cell of hundreds look hollow.
            let decisive = view.isDatabase ? (positions.lowerBound + last) / 2 : last
            let fill: Fill = isLost ? .tinted : decisive < log.settled ? .solid : .dashed
            let box = box(cell, positions, in: row)
            if marksRisk, positions.overlaps(log.settled..<log.settled + log.atRisk) {
                canvas.rect(box, .tinted, canvas.riskInk, key: "\(term)-\(cell)")
                let tick = Path.line(box.centre.moved(-4, 0), box.centre.moved(-1, 4), box.centre.moved(4, -4))
                if box.width > 12 { canvas.stroke(tick, canvas.riskInk) }
            } else {
                canvas.rect(box, fill, isLost ? lossInk : .term(term), key: "\(term)-\(cell)")
            }
        }
        guard let fallen, let age = view.loss?.age else { return }
        for (cell, positions) in cells(fallen.positions) {
            var box = box(cell, positions, in: row)
            let share = age / Self.fallSeconds
            box = Rect(box.x, box.y + box.height * share, box.width, box.height * (1 - share))
            canvas.rect(box, .tinted, lossInk, key: "\(fallen.term)-\(cell)-lost")
            if box.width > 14, box.height > 14 { canvas.stroke(.cross(box.centre), lossInk) }
        }
    }

    /// Discarding writes is only a failure if a client was told that they were saved.
    private var lossInk: Ink { view.loss?.acknowledged == 0 ? .dim : .failure }

    /// "850" or "12k", which fit into two cells.
    private static func shortCount(_ count: Int) -> String {
        Figure.count(count < 1_000 ? count : (count + 500) / 1_000 * 1_000).filter { $0 != " " }
    }

    /// The visible cells that overlap `positions`, each with the overlapping range.
    private func cells(_ positions: Range<Int>) -> [(cell: Int, positions: Range<Int>)] {
        (window.firstCell..<window.firstCell + LogWindow.cells).compactMap { cell in
            let part = (cell * window.cellSize..<(cell + 1) * window.cellSize).clamped(to: positions)
            return part.isEmpty ? nil : (cell, part)
        }
    }

    /// A cell that is not full yet is narrower.
    private func box(_ cell: Int, _ positions: Range<Int>, in row: Rect) -> Rect {
        let share = { (position: Int) in Double(position - cell * window.cellSize) / Double(window.cellSize) }
        let pitch: Double = Self.pitch(in: row)
        let (left, full) = (row.x + 22 + Double(cell - window.firstCell) * pitch, pitch - 3)
        let width = max((share(positions.upperBound) - share(positions.lowerBound)) * full, 5)
        return Rect(left + min(share(positions.lowerBound) * full, full - width), row.y, width, row.height)
    }
}
