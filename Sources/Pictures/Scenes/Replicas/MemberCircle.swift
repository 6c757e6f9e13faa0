import LabViews
import ShardCluster

/// The members in a circle, with their links. The first one is on the left, next to the clients.
struct MemberCircle {
    let radius: Double

    private let view: ReplicaView
    private let target: ReplicaView?
    /// Always an odd number, so that no member is hidden behind the first one.
    private let seats: [Point]

    private static let centre = Point(302, 150)
    private static let horizontalRadius = 106.0
    private static let lineHeight = 15.5

    init(_ view: ReplicaView, target: ReplicaView?) {
        self.view = view
        self.target = target?.group.name == view.group.name ? target : nil
        let count = max(view.shown.count, self.target?.shown.count ?? 0, 3) | 1
        radius = count == 3 ? 25 : count == 5 ? 21 : 16
        let verticalRadius = count == 3 ? 82.0 : count == 5 ? 76 : 92
        seats = (0..<count).map { seat in
            let unit = Point(0, 0).onCircle(radius: 1, turn: 0.75 + Double(seat) / Double(count))
            return Self.centre.moved(unit.x * Self.horizontalRadius, unit.y * verticalRadius)
        }
    }

    /// Nil for a member that is not drawn.
    func seat(of member: Int) -> Point? { view.shown.firstIndex(of: member).map { seats[$0] } }

    func draw(on canvas: Canvas) {
        // In a large set, idle links would hide the ones that matter.
        for link in view.group.links where view.shown.count <= 3 || link.carriesLog || link.state != .open {
            guard let from = seat(of: link.from), let to = seat(of: link.to) else { continue }
            ReplicaLinkShape(view: view, link: link, from: from, to: to, gap: radius + 7).draw(on: canvas)
        }
        for (index, seat) in zip(view.shown, seats) {
            let member = view.group.members[index]
            let label = "\(member.name), \(view.summary(of: member))"
            canvas.part(member.name, label: label, ink: member.ink, commands: view.commands(for: member)) {
                drawBody(of: member, letter: view.letter(index), at: seat, on: canvas)
                drawBadge(of: member, at: seat.onCircle(radius: radius, turn: 0.125), on: canvas)
                drawLabels(of: member, at: seat, on: canvas)
            }
        }
        drawEmptySeats(on: canvas)
    }

    private func drawBody(of member: ReplicaMember, letter: String, at seat: Point, on canvas: Canvas) {
        let isCrowned = member.role == .primary && member.condition != .down
        switch member.condition {
        case .down: canvas.circle(seat, radius: radius, .dashed, .failure, key: "body")
        case .starting, .planned: canvas.circle(seat, radius: radius, .dashed, .dim, key: "body")
        case .normal, .cutOff, .overloaded:
            let fill: Fill = isCrowned ? .solid : member.role == .arbiter ? .outline : .tinted
            canvas.circle(seat, radius: radius, fill, member.ink, key: "body")
        }
        if let left = member.timeLeft, left > 0 {
            canvas.stroke(.arc(seat, radius: radius + 4.5, from: 0, to: left), .warning, width: 3)
        }
        if isCrowned { canvas.fill(Self.crown(at: seat.moved(0, -radius * 0.38), size: radius * 0.36), .solid, .card) }
        let ink: Ink = isCrowned ? .card : member.condition == .down ? .failure : .text
        let point = seat.moved(0, isCrowned ? radius * 0.3 : 0)
        canvas.text(letter, at: point, .bold, ink, anchor: .middle, maxWidth: radius * 1.6, key: "letter")
        if target?.primary?.name == member.name, view.primary?.name != member.name {
            canvas.circle(seat, radius: radius + 5, .dashed, .accent, key: "goal")
        }
    }

    private static func crown(at centre: Point, size: Double) -> Path {
        let corners: [(Double, Double)] = [
            (-0.85, 0.55), (-1, -0.5), (-0.45, 0), (0, -0.75), (0.45, 0), (1, -0.5), (0.85, 0.55),
        ]
        return .polygon(corners.map { centre.moved($0.0 * size, $0.1 * size) })
    }

    private func drawBadge(of member: ReplicaMember, at point: Point, on canvas: Canvas) {
        switch member.condition {
        case .normal, .planned: break
        case .down: canvas.failureMark(at: point, radius: 8)
        case .starting: canvas.circle(point, radius: 7, .hatched, .dim)
        case .overloaded:
            canvas.fill(.polygon([point.moved(2, -9), point.moved(11, 7), point.moved(-7, 7)]), .solid, .failure)
        case .cutOff:
            canvas.circle(point, radius: 7, .outline, .warning)
            canvas.stroke(.line(point.moved(-5, 5), point.moved(5, -5)), .warning)
        }
    }

    private func drawLabels(of member: ReplicaMember, at seat: Point, on canvas: Canvas) {
        let isCrowded = seats.count > 5
        let remark = goal(for: member).map { ("goal: " + $0, Ink.accent) } ?? view.remark(on: member)
        var lines: [(text: String, ink: Ink)] = [(view.title(of: member), member.condition == .down ? .failure : .text)]
        if !isCrowded || remark == nil { lines.append((detail(of: member), .dim)) }
        if let remark { lines.append(remark) }
        let isAbove = seat.y < Self.centre.y - 1
        let top = isAbove ? seat.y - radius - 15 - Double(lines.count - 1) * Self.lineHeight : seat.y + radius + 15
        if seat == seats[0], seats.count > 3 || lines.count > 2 {
            // Lanes to the members on the right pass behind these lines.
            let height = Double(lines.count) * Self.lineHeight
            canvas.rect(Rect(seat.x - 42, top - Self.lineHeight / 2, 84, height), .solid, .card)
        }
        for (row, line) in lines.enumerated() {
            canvas.text(
                line.text, at: Point(seat.x, top + Double(row) * Self.lineHeight), row == 0 ? .bold : .small, line.ink,
                anchor: .middle, maxWidth: isCrowded ? 84 : 112, key: "line-\(row)")
        }
    }

    private func detail(of member: ReplicaMember) -> String {
        if view.showsTiers, let tier = member.tier { return tier }
        if let region = member.region { return region.lowercased().split(separator: "_").joined(separator: "-") }
        if view.isDatabase, let cpu = member.cpu { return "CPU \(Figure.percent(cpu / 100))" }
        return view.isDatabase ? member.name : "term \(member.term)"
    }

    private func goal(for member: ReplicaMember) -> String? {
        guard let target, let wanted = target.group.members.first(where: { $0.name == member.name }) else { return nil }
        if wanted.tier != member.tier { return wanted.tier }
        return target.primary?.name == member.name && view.primary?.name != member.name ? "primary" : nil
    }

    private func drawEmptySeats(on canvas: Canvas) {
        let wanted = max(target?.shown.count ?? 0, view.shown.count)
        for seat in seats[view.shown.count..<wanted] {
            canvas.circle(seat, radius: radius, .dashed, .accent)
            canvas.text("goal", at: seat, .small, .accent, anchor: .middle, maxWidth: radius * 2)
        }
        let commands = view.commandsToGrow
        guard !commands.isEmpty, wanted < 7 else { return }
        let point = wanted < seats.count ? seats[wanted] : Self.centre.moved(Self.horizontalRadius + 22, 0)
        canvas.part("empty-seat", label: "Empty seat", commands: commands) {
            canvas.circle(point, radius: 12, .dashed, .dim, key: "body")
            canvas.stroke(
                .line(point.moved(-5, 0), point.moved(5, 0)) + .line(point.moved(0, -5), point.moved(0, 5)), .dim)
        }
    }
}
