import LabViews
import ShardCluster
import Wording

/// The members in a circle, with their links.
///
/// Of three, the first is next to the clients. A larger circle has a gap there, through which the clients' lanes enter.
/// The narrow layout has a half circle, so that each member has a row of its own for its labels and its log.
struct MemberCircle {
    let radius: Double

    private let view: ReplicaView
    private let target: ReplicaView?
    private let layout: SceneLayout
    /// The member positions. A full circle has an odd number of them, so that no member is hidden behind the first one.
    private let seats: [Point]

    private static let centre = Point(302, 150)
    private static let horizontalRadius = 106.0
    private static let lineHeight = 15.5
    private static let halfCircle = Rect(32, 54, 52, 151)

    init(_ view: ReplicaView, target: ReplicaView?, layout: SceneLayout) {
        (self.view, self.layout) = (view, layout)
        self.target = target?.group.name == view.group.name ? target : nil
        let needed: Int = max(view.shown.count, self.target?.shown.count ?? 0, 3)
        guard layout == .wide else {
            radius = needed == 3 ? 17 : needed <= 5 ? 11 : 8.5
            seats = Self.halfCircle.rows(needed, gap: 0).enumerated().map { seat, row in
                let bulge: Point = row.left.onCircle(radius: row.width, turn: Double(seat) / Double(2 * needed - 2))
                return Point(bulge.x, row.centre.y)
            }
            return
        }
        let count: Int = needed | 1
        radius = count == 3 ? 25 : count == 5 ? 21 : 16
        let verticalRadius = count == 3 ? 82.0 : count == 5 ? 76 : 92
        seats = (0..<count).map { seat in
            let unit = Point(0, 0).onCircle(
                radius: 1, turn: 0.75 + (Double(seat) + (count > 3 ? 0.5 : 0)) / Double(count))
            // A larger circle has a member on its far right, whose labels need room beside the logs.
            return Self.centre.moved(unit.x * Self.horizontalRadius - (count > 3 ? 12 : 0), unit.y * verticalRadius)
        }
    }

    /// The distance between the rows of the narrow layout.
    var rowHeight: Double { Self.halfCircle.height / Double(seats.count) }

    /// Nil for a member that is not drawn.
    func seat(of member: Int) -> Point? { view.shown.firstIndex(of: member).map { seats[$0] } }

    /// The path from a client to a member, avoiding the other members and their labels.
    func lane(from start: Point, to member: Int) -> Path? {
        guard let seat = seat(of: member) else { return nil }
        guard layout == .wide else {
            // The lane to the middle of three passes below the cross of a broken link between the other two.
            let end: Point = seats.count == 3 && seat == seats[1] ? seat.moved(-15, 14) : seat.moved(-radius - 3, 0)
            let corners: [Point] = start.x > 8 ? [start.moved(0, 4), Point(5, start.y + 4)] : []
            return .rounded([start] + corners + [Point(corners.last?.x ?? start.x, end.y), end])
        }
        if seats.count == 3, seat == seats[2] { return .lane(start, seat.moved(-radius - 4, 14), bend: 26) }
        if seats.count == 3, seat == seats[1], start.y > Self.centre.y + 1 {
            // The lane passes below the first member, so that it does not appear to end there.
            let turn = Point(seat.x - 46, seats[2].y + 14)
            let straight = turn.moved(-20, 0)
            let rise = [straight, turn, Point(turn.x, seat.y + 62), seat.moved(-15, radius + 2)]
            return Path.lane(start, straight, bend: 26) + Path.rounded(rise)
        }
        if seats.count == 3 || seat == seats.first || seat == seats.last {
            return .lane(start, seat.moved(-radius - 7, 0), bend: 26)
        }
        // Avoid the centre, where the cross of a broken link would seem to be on the lane.
        let gate: Point = Self.centre.moved(-70, seat.y > Self.centre.y + 1 ? 12 : -12)
        let turn: Point = gate.moved(50, 0)
        return Path.lane(start, gate, bend: 26) + Path.curve(gate, via: turn, seat.toward(turn, distance: radius + 7))
    }

    func draw(on canvas: Canvas) {
        for seat in seats.dropFirst() where canvas.isNarrow {
            let y: Double = seat.y - rowHeight / 2
            canvas.stroke(.line(Point(106, y), Point(canvas.bounds.maxX, y)), .rule, width: 0.6)
        }
        // In a large set, idle links would hide the ones that matter.
        for link in view.group.links where view.shown.count <= 5 || link.carriesLog || link.state != .open {
            guard let from = seat(of: link.from), let to = seat(of: link.to) else { continue }
            canvas.named(["links"]) {
                ReplicaLinkShape(view: view, link: link, from: from, to: to, gap: radius + canvas.pick(7, narrow: 2))
                    .draw(on: canvas)
            }
        }
        for (index, seat) in zip(view.shown, seats) {
            let member = view.group.members[index]
            let label = "\(member.name), \(view.summary(of: member))"
            canvas.named(view.names(of: member)) {
                canvas.part(member.name, label: label, ink: member.ink, commands: view.commands(for: member)) {
                    drawBody(of: member, letter: view.letter(index), at: seat, on: canvas)
                    drawBadge(of: member, at: seat.onCircle(radius: max(radius, 14), turn: 0.125), on: canvas)
                    drawLabels(of: member, at: seat, on: canvas)
                }
            }
        }
        if !canvas.options.isThumbnail { drawEmptySeats(on: canvas) }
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
        let hasCrown: Bool = isCrowned && radius >= 16
        if hasCrown { canvas.fill(Self.crown(at: seat.moved(0, -radius * 0.38), size: radius * 0.36), .solid, .card) }
        let plainInk: Ink = member.condition == .down ? .failure : .text
        let ink: Ink = isCrowned ? member.ink.label : plainInk
        let point = seat.moved(0, hasCrown ? radius * 0.3 : 0)
        canvas.text(letter, at: point, .bold, ink, anchor: .middle, maxWidth: max(radius * 1.6, 19), key: "letter")
        if target?.primary?.name == member.name, view.primary?.name != member.name {
            canvas.circle(seat, radius: radius + 5, .dashed, .accent, key: "goal")
        }
    }

    static func crown(at centre: Point, size: Double) -> Path {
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
        if member.hasShell { canvas.shellMark(at: seat.moved(-radius, radius * 0.6)) }
        let maxLines: Int = layout.pick(seats.count > 5 ? 2 : 3, narrow: Int(rowHeight / 15))
        let isCrowded: Bool = maxLines < 3
        let remarks: [(text: String, ink: Ink)] =
            goal(for: member).map { [("goal: " + $0, .accent)] } ?? view.remarks(on: member, canvas: canvas)
        var lines: [(text: String, ink: Ink)] = [(view.title(of: member), member.condition == .down ? .failure : .text)]
        lines += ([(detail(of: member), .dim)] + remarks).suffix(isCrowded ? 1 : 2)
        // Votes are counted by host, so the name replaces the least important line.
        if view.isAboutVotes, remarks.count > (isCrowded ? 0 : 1) {
            lines = (isCrowded ? [] : [lines[0]]) + [(detail(of: member), isCrowded ? lines[0].ink : .dim), remarks[0]]
        }
        guard layout == .wide else {
            if maxLines == 1 { lines = [remarks.last ?? lines[0]] }
            for (row, line) in lines.enumerated() {
                let y: Double = seat.y + (Double(row) - Double(lines.count - 1) / 2) * 15
                canvas.text(
                    line.text, at: Point(108, y), row == 0 ? .bold : .small, line.ink, maxWidth: 108,
                    key: row == 0 ? "title" : "line-\(row)")
            }
            return
        }
        let isAbove = seat.y < Self.centre.y - 1
        let top = isAbove ? seat.y - radius - 15 - Double(lines.count - 1) * Self.lineHeight : seat.y + radius + 15
        // The labels of the rightmost member lie between a link and the logs.
        let isRightmost: Bool = seats.count > 3 && seat == seats[seats.count / 2]
        let x: Double = seat.x + (isRightmost ? 10 : 0)
        for (row, line) in lines.enumerated() {
            canvas.text(
                line.text, at: Point(x, top + Double(row) * Self.lineHeight), row == 0 ? .bold : .small, line.ink,
                anchor: .middle, maxWidth: isCrowded ? 84 : isRightmost ? 92 : 112,
                key: row == 0 ? "title" : "line-\(row)")
        }
    }

    private func detail(of member: ReplicaMember) -> String {
        if view.showsTiers, let tier = member.tier { return tier }
        if let region = member.region { return region.lowercased().split(separator: "_").joined(separator: "-") }
        if view.isDatabase, let cpu = member.cpu { return "CPU \(Figure.percent(cpu / 100))" }
        if view.isDatabase { return String(member.name.prefix { $0 != ":" }) }
        if view.showsTerms { return "term \(member.term)" }
        let names = view.group.members.map(\.name)
        return names.firstIndex(of: member.name).map { HostLabels.labels(of: names, maxLength: 14)[$0] } ?? member.name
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
            let point: Point = layout.pick(seat, narrow: Point(122, seat.y))
            canvas.text("goal", at: point, .small, .accent, anchor: .middle, maxWidth: 32)
        }
        let commands = view.addMemberCommands
        guard !commands.isEmpty, wanted < 7 else { return }
        let spare: Point = layout.pick(
            Self.centre.moved(Self.horizontalRadius + 22, seats.count > 3 ? -64 : 0), narrow: Point(91, 194))
        let point: Point = wanted < seats.count ? seats[wanted] : spare
        canvas.part("empty-seat", label: "Empty seat", commands: commands) {
            canvas.circle(point, radius: layout.pick(12, narrow: 10), .dashed, .dim, key: "body")
            canvas.stroke(
                .line(point.moved(-5, 0), point.moved(5, 0)) + .line(point.moved(0, -5), point.moved(0, 5)), .dim)
        }
    }
}
