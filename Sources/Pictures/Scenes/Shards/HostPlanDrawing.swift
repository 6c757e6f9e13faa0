import LabViews
import ShardCluster
import Wording

/// The app, the routers above their config servers, and a frame for each replica set. Without a sharded cluster, it has
/// only the app and the sets.
///
/// The narrow layout has a row for each group of hosts, and routers take the place of the app.
struct HostPlanDrawing {
    let plan: HostPlan
    let data: ShardingSnapshot
    let canvas: Canvas

    private static let app = Rect(0, 52, 84, 52)
    private static let routers = Rect(140, 2, 130, 152)
    private static let config = Rect(0, 204, 310, 94)
    private static let sets = Rect(370, 2, 350, 296)
    private static let maxChips = 3

    private var maxSets: Int { canvas.pick(4, narrow: 3) }

    func draw() {
        let (routers, config) = (plan.group(.router), plan.group(.config))
        let isRouting = routers.isServing
        let setCount: Int = min(plan.sets.count, maxSets)
        if plan.isUnsharded { return drawUnsharded(setCount: setCount) }
        guard !canvas.isNarrow else {
            let rows: [Rect] = Rect(16, 2, 335, 228).rows(2 + setCount, gap: 6, maxHeight: 54)
            link(.bracket(rows[0].left, rows[1].left, x: 3), isUp: isRouting, key: "config-link")
            drawGroup(routers, in: rows[0], title: "Routers", note: "", ink: .accent)
            drawGroup(config, in: rows[1], title: "Config", note: config.replicaSet ?? "", ink: .owner(4))
            return drawSets(in: Array(rows[2...]), from: rows[0].left, isRouting: isRouting)
        }
        link(.line(Self.app.right, Self.routers.left), isUp: isRouting, key: "app-link")
        let foot = Point(Self.routers.centre.x, Self.config.y)
        link(.line(Self.routers.bottom, foot), isUp: isRouting, key: "config-link")
        canvas.text("metadata", at: foot.moved(-10, -25), .small, anchor: .end, maxWidth: 130)
        canvas.group("app") { canvas.node(Self.app, "App") }
        drawGroup(routers, in: Self.routers, title: "Routers", note: "", ink: .accent)
        drawGroup(config, in: Self.config, title: "Config servers", note: config.replicaSet ?? "", ink: .owner(4))
        let boxes: [Rect] = Self.sets.rows(setCount, gap: setCount > 3 ? 6 : 14, maxHeight: 94)
        drawSets(in: boxes, from: Self.routers.right, isRouting: isRouting)
    }

    private func drawUnsharded(setCount: Int) {
        guard !canvas.isNarrow else {
            let rows: [Rect] = Rect(16, 2, 335, 228).rows(1 + setCount, gap: 6, maxHeight: 54)
            canvas.group("app") { canvas.node(rows[0], "App") }
            return drawSets(in: Array(rows[1...]), from: rows[0].left, isRouting: false)
        }
        let app = Rect(60, 124, 84, 52)
        canvas.group("app") { canvas.node(app, "App") }
        let boxes: [Rect] = Rect(250, 2, 410, 296).rows(setCount, gap: setCount > 3 ? 6 : 14, maxHeight: 94)
        drawSets(in: boxes, from: app.right, isRouting: false)
    }

    private func drawSets(in boxes: [Rect], from start: Point, isRouting: Bool) {
        let sets = plan.sets
        for (index, box) in boxes.enumerated() {
            let set = sets[index]
            let lane: Path = canvas.pick(
                Path.line(start, start.moved(40, 0)) + Path.lane(start.moved(40, 0), box.left),
                narrow: .bracket(start, box.left, x: 3))
            link(lane, isUp: plan.isUnsharded ? set.isServing : isRouting && set.shard != nil, key: "lane-\(index)")
            guard index < maxSets - 1 || sets.count == maxSets else {
                let rest = HostPlan.Group(role: .data, hosts: sets[index...].flatMap(\.hosts))
                return drawGroup(
                    rest, in: box, title: "\(sets.count - index) more" + canvas.pick(" sets", narrow: ""), note: "",
                    ink: .dim)
            }
            let shard = data.shards.first { $0.name == set.shard }
            let held: String? = shard.map {
                guard $0.documents > 0 else { return "shard" }
                let count = ShardRowsDrawing.count($0.documents)
                if data.hasOtherDocuments, let name = data.namespace?.collection {
                    return canvas.pick("shard, ", narrow: "") + "\(count) in \(name)"
                }
                return canvas.pick("shard, " + counted($0.documents, "document"), narrow: count + " docs")
            }
            let isStandalone = plan.isUnsharded && set.isServing
            drawGroup(
                set, in: box, title: set.replicaSet ?? (isStandalone ? "Standalone" : "Replica set"),
                note: plan.isUnsharded ? "" : held ?? canvas.pick("not a shard yet", narrow: "not a shard"),
                ink: .owner(shard?.order ?? index))
        }
    }

    private func link(_ path: Path, isUp: Bool, key: String) {
        canvas.stroke(path, isUp ? .accent : .rule, isUp ? .solid : .dashed, width: isUp ? 2 : 1.5, key: key)
    }

    private func drawGroup(_ group: HostPlan.Group, in box: Rect, title: String, note: String, ink: Ink) {
        canvas.group("set-" + (group.hosts.first?.host ?? title)) {
            canvas.frame(box, group.isEmpty ? .planned : .normal)
            let inner: Rect = drawHeading(title, note, ink: group.isEmpty ? .dim : .text, in: box)
            let count = min(group.hosts.count, Self.maxChips)
            let chips: [Rect] =
                group.role == .router && !canvas.isNarrow
                ? inner.rows(count, gap: count > 2 ? 3 : 8) : inner.columns(count, gap: canvas.pick(8, narrow: 4))
            let names = HostLabels.labels(of: group.hosts.map(\.address), maxLength: canvas.pick(11, narrow: 9))
            for (index, chip) in chips.enumerated() {
                if index == count - 1, group.hosts.count > count {
                    drawOthers(Array(group.hosts[index...]), in: chip)
                } else {
                    drawHost(group.hosts[index], named: names[index], in: chip, ink: ink)
                }
            }
        }
    }

    /// Returns the area that is left for the hosts.
    private func drawHeading(_ title: String, _ note: String, ink: Ink, in box: Rect) -> Rect {
        guard !canvas.isNarrow else {
            canvas.labels(title, note, at: box.left.moved(8, 0), maxWidth: 86)
            return Rect(box.x + 96, box.y + 4, box.width - 100, box.height - 8)
        }
        let line = box.y + (box.height > 80 ? 18 : 13)
        let width = note.isEmpty ? box.width - 24 : box.width * 0.42
        canvas.text(title, at: Point(box.x + 12, line), .bold, ink, maxWidth: width)
        canvas.text(note, at: Point(box.maxX - 12, line), .small, anchor: .end, maxWidth: box.width * 0.48, key: "note")
        let top = 2 * line - box.y - 2
        return Rect(box.x + 10, top, box.width - 20, box.maxY - top - (box.height > 80 ? 10 : 6))
    }

    private func drawOthers(_ hosts: [HostSnapshot], in box: Rect) {
        let stopped = hosts.count { $0.state == .stopped }
        let commands = [SceneCommand("List all processes", "servers.list()")]
        canvas.part("others", label: "\(hosts.count) more hosts, \(stopped) stopped", commands: commands) {
            canvas.node(
                box, "\(hosts.count) more", stopped > 0 ? "\(stopped) stopped" : "",
                border: stopped > 0 ? .failure : .rule)
        }
    }

    private func drawHost(_ host: HostSnapshot, named name: String, in box: Rect, ink: Ink) {
        let isWorking = host.isWorking
        let label = "\(plan.name(of: host)), \(host.summary)"
        canvas.part(plan.name(of: host), label: label, ink: isWorking ? ink : nil, commands: commands(for: host)) {
            switch host.state {
            case .empty: canvas.frame(box, .planned)
            case .stopped: canvas.frame(box, .down)
            case .waiting, .uninitiated, .other: canvas.rect(box, .outline, .dim, radius: 9, key: "box")
            case .primary: canvas.rect(box, .solid, ink, radius: 9, key: "box")
            case .secondary, .running: canvas.rect(box, .tinted, ink, radius: 9, key: "box")
            }
            let isDown = host.state == .stopped || host.state == .waiting
            let lettering: Ink? = if host.state == .primary { .card } else if isDown { .failure } else { nil }
            let width: Double = box.width - canvas.pick(8, narrow: 4)
            canvas.text(name, at: box.centre.moved(0, -7.5), .bold, lettering, anchor: .middle, maxWidth: width)
            canvas.text(
                isWorking ? host.word : host.keyProblem ?? host.word, at: box.centre.moved(0, 8), .small,
                host.keyProblem == nil || isWorking ? lettering : .failure, anchor: .middle, maxWidth: width,
                key: "state"
            )
            if let key = host.key, host.state != .stopped {
                drawKey(key, at: Point(box.maxX - 5, box.y - canvas.pick(0, narrow: 2)))
            }
            if host.hasShell { canvas.shellMark(at: Point(box.x + 7, box.y - canvas.pick(0, narrow: 3))) }
        }
    }

    private func drawKey(_ key: HostSnapshot.Key, at centre: Point) {
        let ink: Ink = key == .shared ? .good : .failure
        canvas.circle(centre, radius: 8, .outline, ink)
        canvas.circle(centre.moved(-3, 0), radius: 2.2, .outline, ink)
        canvas.stroke(
            .line(centre.moved(-1, 0), centre.moved(5, 0)) + .line(centre.moved(4, 0), centre.moved(4, 3)), ink)
        if key != .shared { canvas.stroke(.line(centre.moved(-5.5, 5.5), centre.moved(5.5, -5.5)), ink) }
    }

    private func commands(for host: HostSnapshot) -> [SceneCommand] {
        var commands: [SceneCommand] = []
        if let port = host.port, let line = host.commandLine {
            let process = "\(host.host):\(port)"
            commands.append(SceneCommand("Read its log", "servers.log(\(process))"))
            if host.state == .stopped {
                commands.append(SceneCommand("Start it again", "servers.start(\(host.host), \(line))"))
            } else {
                commands.append(SceneCommand("Connect to it", "db = connect(\(process + "/admin"))"))
                commands.append(SceneCommand("Stop it", "servers.stop(\(process))"))
            }
        } else {
            commands.append(SceneCommand("Show how to start a process", "help(\"servers.start\")"))
        }
        if let file = host.file { commands.append(SceneCommand("Read \(file)", "servers.read(\(host.host), \(file))")) }
        return commands
    }
}
