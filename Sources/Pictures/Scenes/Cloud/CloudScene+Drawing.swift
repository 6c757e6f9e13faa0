import CloudPlatform
import LabViews
import Wording

extension CloudScene {
    private static let you = Rect(0, 68, 52, 52)
    private static let aws = Rect(64, 0, 286, 258)
    private static let atlas = Rect(360, 0, 360, 258)
    private static let pathY = 94.0
    private static let maxDetails = 5

    private static func column(_ station: CloudStation) -> Rect {
        let columns = aws.inset(4, 0).columns(2, gap: 0) + atlas.inset(4, 0).columns(3, gap: 0)
        return columns[station.rawValue]
    }

    /// The part of the path that a station covers.
    private static func body(_ station: CloudStation) -> Rect {
        let column = column(station)
        return Rect(
            centre: Point(column.centre.x, pathY), station.isGate ? 12 : column.width - 16, station.isGate ? 76 : 60)
    }

    package func draw(on canvas: Canvas, target: Self?) {
        drawZones(on: canvas)
        drawPath(on: canvas)
        canvas.group("you") { canvas.node(Self.you, "You") }
        for station in CloudStation.allCases {
            let state: String = obstacle(at: station)?.reason ?? "open"
            canvas.part(
                "station-\(station.rawValue)", name: title(of: station), label: "\(title(of: station)), \(state)",
                commands: commands(at: station)
            ) {
                if station.isGate { drawGate(station, on: canvas) } else { drawMachine(station, on: canvas) }
                drawDetails(of: station, on: canvas)
            }
            if !exists(station), target?.exists(station) == true {
                canvas.rect(Self.body(station).inset(-5, -5), .dashed, .accent, radius: 10)
            }
        }
        drawResult(on: canvas)
    }

    private func drawZones(on canvas: Canvas) {
        let region: String? = snapshot.host?.region ?? snapshot.firewall?.region
        let zones: [(Rect, String, String?, Ink)] = [
            (Self.aws, "AWS", region, .owner(0)), (Self.atlas, "Atlas", snapshot.project?.name, .owner(1)),
        ]
        for (box, title, detail, ink) in zones {
            canvas.rect(box, detail == nil ? .dashed : .wash, detail == nil ? .rule : ink, radius: 14, key: title)
            let name = canvas.text(title, at: Point(box.x + 14, 20), .bold, detail == nil ? .dim : ink, maxWidth: 60)
            canvas.text(detail ?? "", at: name.right.moved(6, 0), .small, ink, maxWidth: 130)
        }
        guard let project = snapshot.project, project.apiKeys > 0 else { return }
        let text = project.mayChangeClusters ? "API key: manager" : "API key: read-only"
        let commands = [SceneCommand("List the API keys", "atlas.apiKeys(\(projectName))")]
        canvas.part("key", name: "API key", label: text, commands: commands) {
            canvas.rect(Rect(574, 9, 136, 22), .outline, .rule, radius: 11)
            canvas.text(
                text, at: Point(642, 20), .small, project.mayChangeClusters ? .dim : .warning, anchor: .middle,
                maxWidth: 126)
        }
    }

    private func drawPath(on canvas: Canvas) {
        var start = Self.you.right
        for station in CloudStation.allCases {
            let body = Self.body(station)
            let isReached = station.rawValue <= passed
            let end = station.isGate && station.rawValue != passed ? body.centre : body.left
            let line = Path.line(start, end)
            canvas.stroke(
                line, isReached ? .accent : .dim, isReached ? .solid : .dashed, width: isReached ? 2.5 : 1.2,
                key: "path-\(station.rawValue)")
            if isReached, station.rawValue > CloudStation.host.rawValue, snapshot.script?.state == .inserting {
                canvas.flow(line, spacing: 20)
            }
            start = station.isGate ? body.centre : body.right
        }
        guard let obstacle else { return }
        let stop = Self.body(obstacle.station).left.moved(obstacle.station.isGate ? -11 : -8, 0)
        if obstacle.isRefusal {
            canvas.failureMark(at: stop)
        } else {
            canvas.circle(stop, radius: 6, .solid, .accent, key: "probe")
        }
    }

    /// Two posts with a gap if it is open, and a bar between them if it is closed.
    private func drawGate(_ station: CloudStation, on canvas: Canvas) {
        let body = Self.body(station)
        guard exists(station) else { return canvas.rect(body, .dashed, .dim, radius: 5) }
        let obstacle = obstacle(at: station)
        let ink: Ink = obstacle == nil ? .good : obstacle?.isRefusal == true ? .failure : .dim
        let length: Double = obstacle == nil ? 22 : body.height / 2 + 4
        canvas.rect(Rect(body.x, body.y, body.width, length), .solid, ink, key: "upper")
        canvas.rect(Rect(body.x, body.maxY - length, body.width, length), .solid, ink, key: "lower")
        canvas.text(
            obstacle == nil ? "open" : "closed", at: body.top.moved(0, -10), .small, ink, anchor: .middle, maxWidth: 60)
    }

    private func drawMachine(_ station: CloudStation, on canvas: Canvas) {
        let body = Self.body(station)
        let isStarting = station == .host ? snapshot.host?.isRunning == false : snapshot.cluster?.state == .creating
        let ink: Ink = station == .host ? .owner(0) : .owner(1)
        if exists(station), !isStarting {
            canvas.rect(body, .outline, ink, radius: 9, key: "box")
        } else {
            canvas.frame(body, isStarting ? .starting : .planned)
        }
        guard exists(station) else {
            canvas.text("not yet", at: body.centre, .small, anchor: .middle, maxWidth: body.width)
            return
        }
        let units: Int = station == .host ? 1 : min(snapshot.cluster?.replicas ?? 1, 3)
        for unit in Rect(body.x + 12, body.y + 11, body.width - 24, 18).columns(units, gap: 4, maxWidth: 56) {
            canvas.rect(unit, isStarting ? .hatched : .solid, ink)
            canvas.circle(unit.left.moved(7, 0), radius: 2, .solid, .card)
        }
        let (text, textInk) = isStarting ? ("starting", Ink.dim) : status(of: station)
        canvas.text(text, at: body.bottom.moved(0, -16), .small, textInk, anchor: .middle, maxWidth: body.width - 6)
    }

    private func status(of station: CloudStation) -> (String, Ink) {
        guard station == .host else { return (snapshot.cluster?.state == .idle ? "ready" : "changing", .dim) }
        guard let script = snapshot.script else { return (snapshot.host?.type ?? "", .dim) }
        if script.running > 1 { return ("\(script.running) scripts run", .warning) }
        switch script.state {
        case .waitingForCluster: return ("script waits", .dim)
        case .connecting: return ("script connects", .warning)
        case .inserting: return ("script inserts", .good)
        case .ended: return script.inserted == 0 ? ("script failed", .failure) : ("script ended", .dim)
        }
    }

    private func drawDetails(of station: CloudStation, on canvas: Canvas) {
        let column = Self.column(station)
        let top = Point(column.centre.x, 149)
        canvas.text(
            title(of: station), at: top, .bold, exists(station) ? .text : .dim, anchor: .middle,
            maxWidth: column.width - 4)
        var lines = details(of: station)
        if lines.isEmpty { lines = [(exists(station) ? "none yet" : station.purpose, .dim)] }
        if lines.count > Self.maxDetails {
            lines = lines.prefix(Self.maxDetails - 1) + [("\(lines.count - Self.maxDetails + 1) more", .dim)]
        }
        for (row, line) in lines.enumerated() {
            let point = top.moved(0, 21 + Double(row) * 17.5)
            canvas.text(line.text, at: point, .small, line.ink, anchor: .middle, maxWidth: column.width - 2)
        }
    }

    private func drawResult(on canvas: Canvas) {
        let station = obstacle?.station ?? .cluster
        let text = obstacle.map { "Stops here: \($0.reason)" } ?? "The connection gets through"
        let ink: Ink = obstacle.map { $0.isRefusal ? .failure : .accent } ?? .good
        let half: Double = min(TextStyle.small.width(of: text) + 16, 520) / 2
        let x = Self.column(station).centre.x
        canvas.fill(.polygon([Point(x - 7, 273), Point(x, 264), Point(x + 7, 273)]), .solid, ink, key: "pointer")
        canvas.pill(text, at: Point(min(max(x, half), 720 - half), 286), ink, maxWidth: 520, key: "result")
    }
}
