import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The app, the routers above their config servers, and a frame for each replica set. Without a sharded cluster, it has
/// only the app and the sets.
///
/// The narrow layout has a row for each group of hosts, and routers take the place of a plain app.
struct HostPlanDrawing {
    let plan: HostPlan
    let data: ShardingSnapshot
    /// They replace the plain box of the app.
    let apps: [AppSnapshot]
    let canvas: Canvas

    private static let app = Rect(0, 52, 84, 52)
    private static let routers = Rect(140, 2, 130, 152)
    private static let config = Rect(0, 204, 310, 94)
    private static let sets = Rect(370, 2, 350, 296)
    private static let maxChips = 3

    private var maxSets: Int { canvas.pick(4, narrow: apps.isEmpty || plan.isUnsharded ? 3 : 2) }

    /// The narrow layout's rows. Applications need a margin on the right for their links.
    private func rows(_ count: Int) -> [Rect] {
        Rect(16, 2, apps.isEmpty ? 335 : 324, 228).rows(count, gap: 6, maxHeight: 54)
    }

    func draw() {
        let (routers, config) = (plan.group(.router), plan.group(.config))
        let isRouting = routers.isServing
        let setCount: Int = min(plan.sets.count, maxSets)
        if !apps.isEmpty { canvas.named(["shardsvr"]) {} }
        if plan.isUnsharded { return drawUnsharded(setCount: setCount) }
        guard !canvas.isNarrow else {
            let all = rows(2 + setCount + (apps.isEmpty ? 0 : 1))
            let rows = Array(all.suffix(2 + setCount))
            link(.bracket(rows[0].left, rows[1].left, x: 3), isUp: isRouting, key: "config-link")
            drawGroup(routers, in: rows[0], title: "Routers", note: "", ink: .accent)
            drawGroup(config, in: rows[1], title: "Config", note: config.replicaSet ?? "", ink: .owner(4))
            drawSets(in: Array(rows[2...]), from: rows[0].left, isRouting: isRouting)
            let targets = Dictionary(routers.hosts.map { ($0.address, rows[0]) }) { first, _ in first }
            return drawApps(in: all[0], routers: targets, sets: Array(rows[2...]))
        }
        if apps.isEmpty { link(.line(Self.app.right, Self.routers.left), isUp: isRouting, key: "app-link") }
        let foot = Point(Self.routers.centre.x, Self.config.y)
        link(.line(Self.routers.bottom, foot), isUp: isRouting, key: "config-link")
        canvas.text("metadata", at: foot.moved(-10, apps.isEmpty ? -25 : -14), .small, anchor: .end, maxWidth: 130)
        if apps.isEmpty { canvas.group("app") { canvas.node(Self.app, "App") } }
        let chips = drawGroup(routers, in: Self.routers, title: "Routers", note: "", ink: .accent)
        drawGroup(config, in: Self.config, title: "Config servers", note: config.replicaSet ?? "", ink: .owner(4))
        let boxes: [Rect] = Self.sets.rows(setCount, gap: setCount > 3 ? 6 : 14, maxHeight: 94)
        drawSets(in: boxes, from: Self.routers.right, isRouting: isRouting)
        drawApps(in: Rect(0, 2, 108, 152), routers: chips, sets: boxes)
    }

    private func drawUnsharded(setCount: Int) {
        guard !canvas.isNarrow else {
            let rows = rows(1 + setCount)
            if apps.isEmpty { canvas.group("app") { canvas.node(rows[0], "App") } }
            drawSets(in: Array(rows[1...]), from: rows[0].left, isRouting: false)
            return drawApps(in: rows[0], routers: [:], sets: Array(rows[1...]))
        }
        let app = Rect(60, 124, 84, 52)
        if apps.isEmpty { canvas.group("app") { canvas.node(app, "App") } }
        let boxes: [Rect] = Rect(250, 2, 410, 296).rows(setCount, gap: setCount > 3 ? 6 : 14, maxHeight: 94)
        drawSets(in: boxes, from: app.right, isRouting: false)
        drawApps(in: Rect(36, 74, 120, 152), routers: [:], sets: boxes)
    }

    /// - Parameter routers: The box of each router, by its address.
    private func drawApps(in area: Rect, routers: [String: Rect], sets: [Rect]) {
        let boxes = canvas.isNarrow ? area.columns(apps.count, gap: 6) : area.rows(apps.count, gap: 10, maxHeight: 64)
        for (index, app) in apps.enumerated() {
            let drawing = AppDrawing(app: app, box: boxes[index], canvas: canvas)
            let used = app.target.hosts.compactMap { routers[$0] }
            for (place, router) in used.prefix(canvas.pick(Self.maxChips, narrow: 1)).enumerated() {
                let path = canvas.pick(
                    .lane(boxes[index].right, router.left), narrow: side(index, boxes[index], router))
                drawing.drawLink(path, key: "\(place)")
            }
            if let set = plan.sets.firstIndex(where: { $0.hosts.contains { app.target.hosts.contains($0.address) } }) {
                drawing.drawLink(path(of: index, from: boxes[index], toSet: sets[min(set, sets.count - 1)]))
            }
            drawing.drawBox()
        }
    }

    /// In the wide layout, it passes between the routers and the config servers.
    private func path(of index: Int, from app: Rect, toSet set: Rect) -> Path {
        if canvas.isNarrow { return side(index, app, set) }
        if plan.isUnsharded { return .lane(app.right, set.left) }
        let shift = 9 * Double(index)
        let turn = Point(128 - shift, Self.routers.maxY + 10 + shift)
        let end = set.left.moved(0, 14 + shift)
        return .rounded([
            app.right, Point(turn.x, app.right.y), turn, Point(345 + shift, turn.y), Point(345 + shift, end.y), end,
        ])
    }

    /// A link in the narrow layout's right margin, or in the left one for the first of two applications.
    private func side(_ index: Int, _ app: Rect, _ target: Rect) -> Path {
        guard index < apps.count - 1 else { return .bracket(app.right, target.right, x: 351) }
        return .bracket(app.left, target.left.moved(0, -9), x: 8)
    }

    private func drawSets(in boxes: [Rect], from start: Point, isRouting: Bool) {
        let sets = plan.sets
        for (index, box) in boxes.enumerated() {
            let set = sets[index]
            let lane: Path = canvas.pick(
                Path.line(start, start.moved(40, 0)) + Path.lane(start.moved(40, 0), box.left),
                narrow: .bracket(start, box.left, x: 3))
            if apps.isEmpty || !plan.isUnsharded {
                link(lane, isUp: plan.isUnsharded ? set.isServing : isRouting && set.shard != nil, key: "lane-\(index)")
            }
            guard index < maxSets - 1 || sets.count == maxSets else {
                let rest = HostPlan.Group(role: .data, hosts: sets[index...].flatMap(\.hosts))
                drawGroup(
                    rest, in: box, title: "\(sets.count - index) more" + canvas.pick(" sets", narrow: ""), note: "",
                    ink: .dim)
                return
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

    /// Returns the box of each host, by its address.
    @discardableResult
    private func drawGroup(_ group: HostPlan.Group, in box: Rect, title: String, note: String, ink: Ink) -> [String:
        Rect]
    {
        var places: [String: Rect] = [:]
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
            for (index, host) in group.hosts.enumerated() { places[host.address] = chips[min(index, count - 1)] }
        }
        return places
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
        let hasBadge = host.isShardServer && !apps.isEmpty
        let label = "\(plan.name(of: host)), \(host.summary)" + (hasBadge ? ", --shardsvr" : "")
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
            if hasBadge { canvas.named(["shardsvr"]) { drawBadge(on: box) } }
        }
    }

    /// `--shardsvr` on the lower edge, or an S in the corner of a low box.
    private func drawBadge(on box: Rect) {
        guard box.height < 45 || canvas.isNarrow else {
            let badge = Rect(centre: box.bottom.moved(0, 1), 82, 15)
            canvas.rect(badge, .solid, .text, radius: 7, key: "badge")
            canvas.text("--shardsvr", at: badge.centre, .small, .card, anchor: .middle, maxWidth: 74, key: "flag")
            return
        }
        let centre = Point(box.maxX - 3, box.maxY - 2)
        canvas.circle(centre, radius: 6.5, .solid, .text)
        let upper = Path.curve(centre.moved(2.4, -2.8), via: centre.moved(-2, -5), and: centre.moved(-4.5, -1), centre)
        let lower = Path.curve(centre, via: centre.moved(4.5, 1), and: centre.moved(2, 5), centre.moved(-2.4, 2.8))
        canvas.stroke(upper + lower, .card)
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
