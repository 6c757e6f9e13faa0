import CloudPlatform
import LabViews
import Wording

extension MembersByRegion {
    private static let maxMembersPerRegion = 3

    private var logHeight: Double { logs == nil ? 0 : 34 }

    /// A task grades the reads of the slowest region.
    private func readText(ms: Double, on canvas: Canvas) -> String? {
        let own = Figure.span(ms: ms)
        return ms == slowestReadMs ? canvas.figure(own, of: "latency", value: ms) : own
    }

    func draw(on canvas: Canvas, _ map: RegionMap, target: RegionsSnapshot?) {
        var seats: [Int: Rect] = [:]
        for region in map.shown {
            guard let box = map.boxes[region] else { continue }
            let all = replicas.members.indices.filter { replicas.members[$0].region == region }
            let notable = all.filter {
                replicas.members[$0].isDown || replicas.members[$0].isCutOff || replicas.members[$0].isPrimary
            }
            let shown = (notable + all.filter { !notable.contains($0) }).prefix(Self.maxMembersPerRegion).sorted()
            let row: Rect = canvas.pick(
                Rect(box.x + 10, 76, box.width - 20, 60 + logHeight),
                narrow: Rect(box.x + 4, 62, box.width - 8, 48 + logHeight))
            for (member, seat) in zip(shown, row.columns(shown.count, gap: canvas.pick(6, narrow: 3), maxWidth: 190)) {
                seats[member] = seat
            }
            if all.count > shown.count {
                let more = "\(all.count - shown.count) more"
                canvas.text(more, at: Point(row.maxX, row.maxY + 10), .small, anchor: .end, maxWidth: 80)
            }
        }
        let cards: [(RegionalClient, Rect)] = replicas.clients.compactMap { client in
            map.boxes[client.region].map { (client, Self.card(in: $0, on: canvas)) }
        }
        for (client, card) in cards { drawLanes(of: client, from: card, to: seats, on: canvas) }
        for (member, seat) in seats.sorted(by: { $0.key < $1.key }) { drawMember(member, in: seat, on: canvas) }
        for (client, card) in cards { drawClient(client, in: card, on: canvas) }
        for region in map.shown where !replicas.clients.contains(where: { $0.region == region }) {
            guard let card = map.boxes[region].map({ Self.card(in: $0, on: canvas) }) else { continue }
            canvas.rect(card, .dashed, .rule, radius: 9)
            canvas.text("no clients", at: card.centre, .small, anchor: .middle, maxWidth: card.width)
        }
    }

    private static func card(in box: Rect, on canvas: Canvas) -> Rect {
        canvas.pick(
            Rect(centre: Point(box.centre.x, 255), min(box.width - 20, 190), 70),
            narrow: Rect(centre: Point(box.centre.x, 195), min(box.width - 8, 190), 66))
    }

    private func drawMember(_ index: Int, in seat: Rect, on canvas: Canvas) {
        let member = replicas.members[index]
        let condition: Condition = member.isDown ? .down : member.isCutOff ? .cutOff : .normal
        let commands: [SceneCommand] = [
            member.isDown
                ? SceneCommand("Start it", "faults.restart(\(member.name))")
                : SceneCommand("Kill it for a minute", "faults.kill(\(member.name), \"1m\")"),
            SceneCommand("List the members", "cluster.members(\(replicas.name))"),
        ]
        canvas.part(
            member.name, label: "\(member.name), \(state(of: member))", ink: .owner(member.region), commands: commands
        ) {
            if condition == .normal {
                canvas.rect(seat, .outline, member.isPrimary ? .owner(member.region) : .rule, radius: 9, key: "box")
            } else {
                if member.isDown { canvas.rect(seat, .wash, .failure, radius: 9) }
                canvas.frame(seat, condition)
            }
            let crown = MemberCircle.crown(at: Point(seat.x + 15, seat.y - 3), size: 10)
            if member.isPrimary { canvas.fill(crown, .solid, .owner(member.region)) }
            let margin: Double = canvas.pick(9, narrow: 4)
            canvas.named([LogEnds.part]) {
                let box = Rect(seat.x + margin, seat.maxY - logHeight, seat.width - 2 * margin, logHeight)
                logs?.draw(index, in: box, on: canvas)
            }
            let centre = seat.centre.moved(0, -logHeight / 2)
            let isNarrow = seat.width < 100
            let hasPriority = !isNarrow && replicas.members.contains { $0.priority != member.priority }
            let name = isNarrow ? String(member.name.split(separator: "-").last ?? "") : member.name
            var detail: String = state(of: member)
            if canvas.isNarrow, TextStyle.small.width(of: detail) > seat.width - 6 {
                detail = member.isCutOff && seat.width > 50 ? "cut off" : ""
            }
            canvas.labels(
                name, detail, at: centre.moved(0, hasPriority ? -7 : 0), detailInk: condition.ink,
                anchor: .middle, maxWidth: seat.width - 6)
            guard hasPriority else { return }
            canvas.text(
                "priority \(Figure.decimal(member.priority))", at: centre.moved(0, canvas.pick(17, narrow: 15.8)),
                .small, anchor: .middle,
                maxWidth: seat.width - 6)
        }
    }

    private func drawLanes(of client: RegionalClient, from card: Rect, to seats: [Int: Rect], on canvas: Canvas) {
        // Lanes from different regions arrive side by side.
        func arrival(_ seat: Rect, _ offset: Double) -> Point {
            let side: Double = (card.centre.x - seat.centre.x) / canvas.pick(520, narrow: 240) * seat.width * 0.33
            return seat.bottom.moved(offset + side, 0)
        }
        canvas.group("lanes-\(client.region)") {
            if let seat = primary.flatMap({ seats[$0] }), client.writeMs != nil,
                client.isRunning || failingRegions.isEmpty
            {
                let lane = RegionMap.lane(card.top.moved(8, 0), arrival(seat, 8))
                canvas.stroke(lane, .dim, .dashed, width: 1.2, key: "writes")
                if client.writeRate > 0 {
                    canvas.flow(lane, .text, spacing: RegionMap.spacing(rate: client.writeRate), size: 6)
                }
            }
            let total = Double(max(client.reads.reduce(0, +), 1))
            for member in replicas.members.indices {
                let (rate, share) = (client.readRates[member], Double(client.reads[member]) / total)
                guard let seat = seats[member], client.isRunning ? rate > 0 : share > 0 else { continue }
                let lane = RegionMap.lane(card.top.moved(-8, 0), arrival(seat, -8))
                canvas.stroke(lane, .accent, width: client.isRunning ? 1.5 : 1 + 3 * share, key: "reads-\(member)")
                if rate > 0, !replicas.members[member].isDown {
                    canvas.flow(lane, spacing: RegionMap.spacing(rate: rate))
                }
            }
        }
    }

    private func drawClient(_ client: RegionalClient, in card: Rect, on canvas: Canvas) {
        let code: ShellCode =
            client.kind == .probe ? "regions.figures(\(client.name))" : "regions.report(\(client.name))"
        let label = "\(title(of: client)) in \(snapshot.regions[client.region])"
        canvas.part(
            "client-\(client.region)", name: client.name, label: label,
            commands: [SceneCommand("Show its figures", code)]
        ) {
            if client.isFailing {
                canvas.frame(card, .overloaded)
            } else {
                canvas.rect(card, .outline, .rule, radius: 9, key: "box")
            }
            let inner = card.inset(canvas.pick(10, narrow: 6), 0)
            let maxAge = canvas.goal(for: "age")?.limit ?? 0
            let (note, ink) = note(on: client, maxAge: maxAge)
            let skipsFreshData = bypassedMember(of: client).map { Double($0.lagSeconds) < maxAge } ?? false
            let isSlow = skipsFreshData || canvas.exceeds("latency", client.readMs ?? 0)
            if canvas.isNarrow {
                canvas.text(title(of: client), at: Point(inner.x, card.y + 10), .bold, maxWidth: inner.width)
                canvas.text(note, at: Point(inner.x, card.y + 24.8), .small, ink, maxWidth: inner.width + 4)
            } else {
                let heading = canvas.text(
                    title(of: client), at: Point(inner.x, card.y + 16), .bold, maxWidth: inner.width - 62)
                canvas.text(
                    note, at: Point(inner.maxX, card.y + 16), .small, ink, anchor: .end,
                    maxWidth: inner.width - heading.width - 6)
            }
            let waits = client.isRunning && primary == nil
            let rows: [(String, Ink, String?)] = [
                ("reads", .accent, client.readMs.flatMap { readText(ms: $0, on: canvas) }),
                (
                    "writes", .text,
                    waits ? canvas.pick("no primary", narrow: "wait") : client.writeMs.map(Figure.span(ms:))
                ),
            ]
            for (row, (name, ink, figure)) in rows.enumerated() {
                let y: Double = card.y + canvas.pick(36, narrow: 40) + Double(row) * canvas.pick(18, narrow: 15.5)
                let valueInk: Ink = isSlow && row == 0 ? .warning : ink
                let figureInk: Ink = waits && row == 1 ? .failure : figure == nil ? .dim : valueInk
                let indent: Double = canvas.pick(13, narrow: 0)
                if !canvas.isNarrow { canvas.circle(Point(inner.x + 4, y), radius: 3.5, .solid, ink) }
                canvas.text(name, at: Point(inner.x + indent, y), .small, canvas.pick(.dim, narrow: ink), maxWidth: 40)
                canvas.text(
                    figure ?? "\u{2013}", at: Point(inner.maxX, y), .bold, figureInk, anchor: .end,
                    maxWidth: inner.width - 41 - indent)
            }
        }
    }

    private func note(on client: RegionalClient, maxAge: Double) -> (String, Ink) {
        if client.failed > 0 { return ("\(client.failed) failed", .failure) }
        if isStalled(client) { return ("waiting \(Figure.decimal(client.stalledSeconds, places: 0)) s", .warning) }
        let age = client.isRunning ? client.ageSeconds : client.maxAgeSeconds
        let ink: Ink = age <= maxAge ? .good : .warning
        if age >= Self.noticeableSeconds { return ("data \(Figure.decimal(age, places: 0)) s old", ink) }
        return (client.readMs == nil ? "" : client.preference, .dim)
    }
}
