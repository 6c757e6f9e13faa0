import LabViews
import ShardCluster

/// For each member, the number of consecutive failed health checks, and whether the balancer still uses it.
struct HealthCheckPanel {
    let view: ReplicaView
    /// The number of failed checks after which the balancer takes a server out.
    let limit: Int

    private static let maxCells = 6

    func draw(in panel: MemberPanel) {
        let (canvas, area) = (panel.canvas, panel.area)
        if canvas.isNarrow {
            panel.drawShortHeading("Health checks", notes: ["a cross for each failed one"])
        } else {
            canvas.text("Health checks", at: Point(area.x, 8), .bold, maxWidth: area.width)
            canvas.text("a cross for each failed check in a row", at: Point(area.x, 25), .small, maxWidth: area.width)
        }
        for (index, row) in panel.rows(maxHeight: 32) {
            let member = view.group.members[index]
            canvas.group("checks-" + member.name) {
                panel.drawLetter(of: index, in: row, key: nil)
                draw(member, in: row, on: canvas)
            }
        }
    }

    private func draw(_ member: ReplicaMember, in row: Rect, on canvas: Canvas) {
        let failed: Int = member.isOutOfRotation && member.condition == .down ? limit : member.failedChecks
        let count = min(max(limit, 1), Self.maxCells)
        let pitch: Double = min(canvas.pick(150, narrow: 66) / Double(count), 36)
        for cell in 0..<count {
            let box = Rect(row.x + 22 + Double(cell) * pitch, row.y, pitch - 4, row.height)
            let hasFailed = cell * limit < failed * count
            canvas.rect(box, hasFailed ? .tinted : .wash, hasFailed ? .failure : .dim, key: "check-\(cell)")
            if hasFailed { canvas.stroke(.cross(box.centre, size: min(4, box.width / 3)), .failure) }
        }
        let text = member.isOutOfRotation ? "taken out" : failed > 0 ? "still in use" : "passing"
        let ink: Ink = failed > 0 ? .failure : member.isOutOfRotation ? .dim : .good
        canvas.text(text, at: row.right, .small, ink, anchor: .end, maxWidth: 80, key: "state")
    }
}
