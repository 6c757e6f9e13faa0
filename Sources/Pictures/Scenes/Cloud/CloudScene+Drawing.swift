import CloudPlatform
import LabViews
import Wording

extension Canvas {
    fileprivate var places: CloudLayout { CloudLayout(layout: layout) }
}

extension CloudScene {
    private static let maxDetails = 6

    package func draw(on canvas: Canvas, target: Self?) {
        canvas.named(["path"]) { drawAll(on: canvas, target: target) }
    }

    private func drawAll(on canvas: Canvas, target: Self?) {
        drawZones(on: canvas)
        drawPath(on: canvas)
        if isOnlySSH { canvas.group("neighbour") { drawNeighbour(on: canvas) } }
        canvas.group("you") { canvas.node(canvas.places.you, "You") }
        for station in stations {
            let reason = isUntried(station) ? nil : obstacle(at: station)?.reason
            let state = reason ?? status(of: station).0
            canvas.part(
                "station-\(station.rawValue)", name: title(of: station), label: "\(title(of: station)), \(state)",
                commands: commands(at: station)
            ) {
                if station.isGate { drawGate(station, on: canvas) } else { drawMachine(station, on: canvas) }
                if canvas.isNarrow { drawRow(of: station, on: canvas) } else { drawDetails(of: station, on: canvas) }
            }
            if !canvas.isNarrow, let getsIn = admitsStranger(at: station) {
                let next = canvas.places.body(station == .firewall ? .host : .login)
                let other = station == .accessList && !getsIn ? otherAdmitted : nil
                canvas.group("stranger") {
                    drawStranger(
                        at: canvas.places.body(station), next: next, getsIn: getsIn || other != nil, name: other,
                        on: canvas)
                }
            }
            if !exists(station), target?.exists(station) == true {
                canvas.rect(canvas.places.body(station).inset(-5, -5), .dashed, .accent, radius: 10)
            }
        }
        // The narrow layout omits the result, because the caption repeats it.
        if !canvas.isNarrow { drawResult(on: canvas) }
    }

    private func drawZones(on canvas: Canvas) {
        let region: String? = snapshot.host?.region ?? snapshot.firewall?.region
        let zones: [(Rect, String, String?, Ink)] = [
            (isOnlySSH && !canvas.isNarrow ? Rect(64, 0, 656, 258) : canvas.places.aws, "AWS", region, .owner(0)),
            (canvas.places.atlas, "Atlas", snapshot.project?.name, .owner(1)),
        ]
        for (box, title, detail, ink) in zones.prefix(isOnlySSH ? 1 : 2) {
            canvas.rect(box, detail == nil ? .dashed : .wash, detail == nil ? .rule : ink, radius: 14, key: title)
            let width: Double = min(TextStyle.small.width(of: detail ?? ""), canvas.pick(130, narrow: 72))
            let start: Point = canvas.pick(
                Point(box.x + 14, 20),
                narrow: Point(box.maxX - 12 - width - TextStyle.bold.width(of: title), box.y + 12))
            let name = canvas.text(title, at: start, .bold, detail == nil ? .dim : ink, maxWidth: 60)
            canvas.text(detail ?? "", at: name.right.moved(6, 0), .small, ink, maxWidth: width)
        }
        guard let project = snapshot.project, !project.apiKeys.isEmpty, learner == nil else { return }
        let text = project.mayChangeClusters ? "API key: manager" : "API key: read-only"
        let commands = [SceneCommand("List the API keys", "atlas.apiKeys(\(projectName))")]
        canvas.part("key", name: "API key", label: text, commands: commands) {
            let box: Rect = canvas.pick(Rect(574, 9, 136, 22), narrow: Rect(216, 0, 136, 21))
            canvas.rect(box, .outline, .rule, radius: 11)
            canvas.text(
                text, at: box.centre, .small, project.mayChangeClusters ? .dim : .warning, anchor: .middle,
                maxWidth: 126)
        }
    }

    private func drawPath(on canvas: Canvas) {
        var start: Point = canvas.places.exit(of: canvas.places.you)
        for station in stations {
            let body = canvas.places.body(station)
            let isReached = station.rawValue <= passed
            let end = station.isGate && station.rawValue != passed ? body.centre : canvas.places.entry(of: body)
            let line = Path.line(start, end)
            canvas.stroke(
                line, isReached ? .accent : .dim, isReached ? .solid : .dashed, width: isReached ? 2.5 : 1.2,
                key: "path-\(station.rawValue)")
            if isReached, station.rawValue > CloudStation.host.rawValue, snapshot.script?.state == .inserting {
                canvas.flow(line, spacing: 20)
            }
            start = station.isGate ? body.centre : canvas.places.exit(of: body)
        }
        guard let obstacle else { return }
        let stop: Point = canvas.places.entry(
            of: canvas.places.body(obstacle.station), distance: obstacle.station.isGate ? 11 : 8)
        if obstacle.isRefusal {
            canvas.failureMark(at: stop, radius: canvas.pick(9, narrow: 7))
        } else {
            canvas.circle(stop, radius: 6, .solid, .accent, key: "probe")
        }
    }

    /// Two posts with a gap if it is open, and a bar between them if it is closed.
    private func drawGate(_ station: CloudStation, on canvas: Canvas) {
        let body = canvas.places.body(station)
        guard exists(station) else { return canvas.rect(body, .dashed, .dim, radius: 5) }
        let isOpen = obstacle(at: station) == nil && (learner == nil || station.rawValue < passed)
        let (word, ink) = status(of: station)
        guard !canvas.isNarrow else {
            let length: Double = isOpen ? 17 : body.width / 2 + 4
            canvas.rect(Rect(body.x, body.y, length, body.height), .solid, ink, key: "upper")
            return canvas.rect(Rect(body.maxX - length, body.y, length, body.height), .solid, ink, key: "lower")
        }
        let length: Double = isOpen ? 22 : body.height / 2 + 4
        canvas.rect(Rect(body.x, body.y, body.width, length), .solid, ink, key: "upper")
        canvas.rect(Rect(body.x, body.maxY - length, body.width, length), .solid, ink, key: "lower")
        canvas.text(word, at: body.top.moved(0, -10), .small, ink, anchor: .middle, maxWidth: 100)
    }

    private func drawMachine(_ station: CloudStation, on canvas: Canvas) {
        let body = canvas.places.body(station)
        let isStarting: Bool = isStarting(station)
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
        let units = station == .host ? 1 : min(snapshot.cluster.map { $0.shards > 1 ? $0.shards : $0.replicas } ?? 1, 3)
        let rack: Rect = canvas.pick(Rect(body.x + 12, body.y + 11, body.width - 24, 18), narrow: body.inset(5, 6))
        for unit in rack.columns(units, gap: canvas.pick(4, narrow: 2), maxWidth: 56) {
            canvas.rect(unit, isStarting ? .hatched : .solid, ink)
            canvas.circle(unit.left.moved(canvas.pick(7, narrow: 4), 0), radius: 2, .solid, .card)
        }
        guard !canvas.isNarrow else { return }
        let (text, textInk) = status(of: station)
        canvas.text(text, at: body.bottom.moved(0, -16), .small, textInk, anchor: .middle, maxWidth: body.width - 6)
    }

    private func isStarting(_ station: CloudStation) -> Bool {
        station == .host ? snapshot.host?.isRunning == false : snapshot.cluster?.state == .creating
    }

    private func isUntried(_ station: CloudStation) -> Bool {
        station.isGate && learner != nil && (station.rawValue > passed || station == .login && awaitsScript)
    }

    private func status(of station: CloudStation) -> (String, Ink) {
        if station.isGate {
            if isUntried(station) { return ("not tried", .dim) }
            if learner != nil, station == .firewall, passed == 0 { return ("refuses you", .failure) }
            if station == .login, !hidesReasons, case .role? = snapshot.script?.mistake {
                return ("missing role", .failure)
            }
            if station == .login, acceptsLeakedPassword { return ("old password", .failure) }
            if station == .login, unrestrictedUser != nil { return ("too open", .failure) }
            if station == .accessList, passed > station.rawValue,
                otherAdmitted != nil || admitsStranger(at: station) ?? false
            {
                return ("too open", .failure)
            }
            return obstacle(at: station).map { ("closed", $0.isRefusal ? .failure : .dim) } ?? ("open", .good)
        }
        if isStarting(station) { return ("starting", .dim) }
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
        let column = canvas.places.cell(station)
        let top = Point(column.centre.x, 170)
        canvas.text(
            title(of: station), at: top, .bold, exists(station) ? .text : .dim, anchor: .middle,
            maxWidth: column.width - 4)
        var lines = shownDetails(of: station)
        if lines.count > Self.maxDetails {
            lines = lines.prefix(Self.maxDetails - 1) + [("\(lines.count - Self.maxDetails + 1) more", .dim)]
        }
        for (row, line) in lines.enumerated() {
            let point = top.moved(0, lines.count > 4 ? 16 + Double(row) * 14.2 : 21 + Double(row) * 17.5)
            canvas.text(line.text, at: point, .small, line.ink, anchor: .middle, maxWidth: column.width - 2)
        }
    }

    /// Draws the title and the status on one line, and as many details as fit on a second.
    private func drawRow(of station: CloudStation, on canvas: Canvas) {
        let cell: Rect = canvas.places.cell(station)
        var point = Point(72, cell.centre.y - 8)
        let name: Rect = canvas.text(
            title(of: station), at: point, .bold, exists(station) ? .text : .dim, maxWidth: 150)
        if exists(station) {
            let (word, ink) = status(of: station)
            canvas.textIfFree(word, at: name.right.moved(6, 0), .small, ink)
        }
        point.y += 16.5
        let lines: [(text: String, ink: Ink)] = shownDetails(of: station)
        for (index, line) in lines.enumerated() {
            let isLast: Bool = index == lines.count - 1
            let room: Double = cell.maxX - point.x - (isLast ? 6 : 34)
            guard index == 0 || TextStyle.small.width(of: line.text + ",") <= room else {
                canvas.text("+\(lines.count - index)", at: point, .small, maxWidth: 30)
                return
            }
            point.x = canvas.text(line.text + (isLast ? "" : ","), at: point, .small, line.ink, maxWidth: room).maxX + 3
        }
    }

    private func shownDetails(of station: CloudStation) -> [(text: String, ink: Ink)] {
        let lines: [(text: String, ink: Ink)] = details(of: station)
        return lines.isEmpty ? [(exists(station) ? "none yet" : station.purpose, .dim)] : lines
    }

    private func drawResult(on canvas: Canvas) {
        let station = obstacle?.station ?? stations.last ?? .cluster
        let text = obstacle.map { "Stops here: \($0.reason)" } ?? "The connection gets through"
        let arrival: Ink = captionIsFailure ? .dim : .good
        let ink: Ink = obstacle.map { $0.isRefusal ? .failure : .accent } ?? arrival
        let half: Double = min(TextStyle.small.width(of: text) + 16, 520) / 2
        let x = canvas.places.cell(station).centre.x
        canvas.fill(.polygon([Point(x - 7, 273), Point(x, 264), Point(x + 7, 273)]), .solid, ink, key: "pointer")
        canvas.pill(text, at: Point(min(max(x, half), 720 - half), 286), ink, maxWidth: 520, key: "result")
    }
}

/// The layout of the cloud scene. The path runs from left to right, or from top to bottom in the narrow layout.
struct CloudLayout {
    let layout: SceneLayout

    var you: Rect { layout.pick(Rect(0, 92, 52, 52), narrow: Rect(8, 0, 52, 20)) }
    var aws: Rect { layout.pick(Rect(64, 0, 286, 258), narrow: Rect(0, 25, 352, 82)) }
    var atlas: Rect { layout.pick(Rect(360, 0, 360, 258), narrow: Rect(0, 110, 352, 122)) }

    /// The area of a station with its texts.
    func cell(_ station: CloudStation) -> Rect {
        let cells: [Rect] = layout.pick(
            aws.inset(4, 0).columns(2, gap: 0) + atlas.inset(4, 0).columns(3, gap: 0),
            narrow: aws.rows(2, gap: 0) + atlas.rows(3, gap: 0))
        return cells[station.rawValue]
    }

    /// The part of the path that a station covers.
    func body(_ station: CloudStation) -> Rect {
        let cell: Rect = cell(station)
        guard layout == .wide else { return Rect(centre: Point(34, cell.centre.y), 52, station.isGate ? 8 : 22) }
        return Rect(centre: Point(cell.centre.x, 118), station.isGate ? 12 : cell.width - 16, station.isGate ? 76 : 60)
    }

    /// A point on the path, `distance` before it reaches a box.
    func entry(of box: Rect, distance: Double = 0) -> Point {
        layout.pick(box.left.moved(-distance, 0), narrow: box.top.moved(0, -distance * 0.7))
    }

    func exit(of box: Rect) -> Point { layout.pick(box.right, narrow: box.bottom) }
}
