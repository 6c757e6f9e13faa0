import BSON
import ShardCluster

/// Bars of writes inside the oplog's frame, above a line for each member. Time runs to the right.
struct OplogDrawing {
    let scene: OplogScene
    let set: OplogSnapshot
    let canvas: Canvas

    private var chart: Rect { canvas.pick(Rect(104, 24, 536, 66), narrow: Rect(80, 20, 206, 38)) }
    private var axisY: Double { canvas.bounds.maxY - (scene.replay == nil ? 20 : 96) }

    private func x(_ time: Int64) -> Double {
        let share = Double(time - scene.start) / Double(Int64(scene.writes.count) * scene.barSeconds)
        return time >= scene.now ? chart.maxX : chart.x + chart.width * max(0, share)
    }

    func draw() {
        canvas.named(["backup", "accident", "replay"]) {}
        canvas.named(["window"]) { drawWindow() }
        canvas.named(["writes"]) { drawWrites() }
        canvas.text(
            scene.figureTitle, at: Point(canvas.bounds.maxX, chart.maxY - 5), .small, anchor: .end, maxWidth: 56)
        if let accident = set.accident {
            canvas.named(["accident"]) { drawMark(accident.word, at: Int64(accident.time.seconds), .failure) }
        }
        if let backup = scene.backup { canvas.named(["backup"]) { drawMark("dump", at: backup, .good) } }
        // If not all fit, members that are up to date give way.
        var rows = Array(scene.rows.enumerated())
        let maxRows = scene.replay == nil ? canvas.pick(5, narrow: 4) : canvas.pick(2, narrow: 1)
        while rows.count > maxRows {
            rows.remove(at: rows.lastIndex { scene.remark(on: $0.element).isEmpty } ?? rows.count - 1)
        }
        let area = Rect(0, chart.maxY + 22, canvas.bounds.width, axisY - chart.maxY - 22)
        for ((index, row), box) in zip(rows, area.rows(rows.count, gap: 0, maxHeight: 56)) {
            canvas.named([row.restore == nil ? "members" : "replay"]) { draw(row, y: box.centre.y + 2, .owner(index)) }
        }
        if rows.count < scene.rows.count {
            canvas.text("\(scene.rows.count - rows.count) more", at: Point(0, axisY + 12), .small, maxWidth: 56)
        }
        drawAxis()
        let entries = canvas.pick(Rect(chart.x, axisY + 30, 610, 66), narrow: Rect(0, axisY + 30, 352, 66))
        canvas.named(["replay"]) { scene.replay?.draw(in: entries, on: canvas) }
    }

    private func drawWindow() {
        let left = x(scene.windowStart)
        canvas.rect(
            Rect(left - 2, chart.y, chart.maxX - left + 6, chart.height), .tinted, .accent, radius: 7, key: "window")
        let owner = set.hasPrimary && !canvas.isNarrow ? "The primary\u{2019}s oplog" : "Oplog"
        canvas.text(
            "\(owner): \(set.leader.size), the last \(scene.reach)", at: Point(chart.maxX + 4, chart.y - 12), .bold,
            anchor: .end, maxWidth: chart.maxX, key: "window-title")
        guard left > chart.x + 20 else { return }
        canvas.stroke(.line(Point(left - 2, chart.maxY), Point(left - 2, axisY)), .accent, .dashed, key: "edge")
        if left > chart.x + 70 { canvas.textIfFree("no longer in it", at: Point(chart.x, chart.y - 12), .small) }
    }

    private func drawWrites() {
        canvas.text("writes", at: Point(0, chart.centre.y), .small, maxWidth: chart.x)
        let step = chart.width / Double(scene.writes.count)
        let highest = Double(OplogScene.fullBar(of: scene.writes))
        for (index, bytes) in scene.writes.enumerated() where bytes > 0 {
            let height = max(3, (chart.height - 12) * min(1, Double(bytes) / highest))
            let bar = Rect(chart.x + step * (Double(index) + 0.15), chart.maxY - 5 - height, step * 0.7, height)
            let isKept = scene.start + Int64(index + 1) * scene.barSeconds > scene.windowStart
            canvas.rect(bar, .solid, isKept ? .accent : .rule, radius: 1.5)
        }
    }

    private func drawMark(_ word: String, at time: Int64, _ ink: Ink) {
        let top = Point(x(time), chart.maxY)
        canvas.stroke(.line(top, Point(top.x, axisY)), ink, .dashed, key: word)
        canvas.circle(top, radius: 4, .solid, ink, key: word + "-dot")
        // The dump comes before the accident, so their labels point away from each other.
        let isDump = ink == .good
        canvas.textIfFree(word, at: top.moved(isDump ? -6 : 6, 12), .bold, ink, anchor: isDump ? .end : .start)
    }

    private func draw(_ row: OplogScene.Row, y: Double, _ ink: Ink) {
        let remark = scene.remark(on: row)
        let isHarmed = row.member.isStale || scene.repeatsAccident(row)
        let commands = [SceneCommand("Show its oplog window", "connect(\(row.member.host)).printReplicationInfo()")]
        canvas.part(
            row.name, label: "\(row.name), \(row.state)", ink: ink, commands: row.member.state == nil ? [] : commands
        ) {
            let detail = row.restore != nil && row.member.state != nil ? "other set" : row.state
            canvas.labels(
                row.name, canvas.pick(detail, narrow: detail.lowercased()), at: Point(0, y - 2),
                detailInk: row.member.isStale || row.member.state == nil ? .failure : .dim, maxWidth: chart.x - 6)
            canvas.text(
                scene.figure(of: row), at: Point(canvas.bounds.maxX, y), scene.collection == nil ? .small : .bold,
                anchor: .end, maxWidth: canvas.bounds.maxX - chart.maxX - 8, key: "figure")
            let end = Point(row.position.map(x) ?? chart.x, y)
            canvas.stroke(.line(end, Point(chart.maxX, y)), .rule, .dashed, key: "missing")
            if row.member.isStale {
                canvas.rect(
                    Rect(end.x, y - 3.5, max(0, x(scene.windowStart) - 2 - end.x), 7), .hatched, .failure, radius: 0,
                    key: "gone")
            }
            if row.position != nil {
                canvas.rect(Rect(chart.x, y - 3.5, end.x - chart.x, 7), .solid, ink, radius: 3.5, key: "line")
                canvas.circle(end, radius: 7, row.member.state == nil ? .outline : .solid, ink, key: "position")
            }
            let width = TextStyle.small.width(of: remark)
            let left = max(chart.x, end.x + 8 + width > chart.maxX ? end.x - 8 - width : end.x + 8)
            if !remark.isEmpty { canvas.rect(Rect(left - 2, y - 22, width + 4, 14), .solid, .card, key: "backing") }
            canvas.text(
                remark, at: Point(left, y - 15), .small, isHarmed ? .failure : .dim, maxWidth: chart.width,
                key: "remark")
        }
    }

    private func drawAxis() {
        canvas.stroke(.line(Point(chart.x, axisY), Point(chart.maxX, axisY)), .rule)
        canvas.textIfFree("now", at: Point(chart.maxX, axisY + 12), .small, anchor: .middle)
        let step =
            scene.barSeconds
            * (scene.barSeconds == 60 || scene.barSeconds == 120 ? 15 : scene.barSeconds == 180 ? 10 : 12)
        for time in stride(from: (scene.start + step - 1) / step * step, to: scene.now, by: Int(step)) {
            canvas.textIfFree(scene.clock(time), at: Point(x(time), axisY + 12), .small, anchor: .middle)
        }
    }
}
