/// The state of a machine. Each has its own shape, and scenes add a label, so that colour is never the only cue.
package enum Condition: Sendable, Hashable {
    case normal
    /// Not built yet.
    case planned
    case starting
    /// Running, but unreachable from some other machines.
    case cutOff
    /// Running, but its requests fail.
    case overloaded
    case down

    /// The colour of the word that describes it.
    package var ink: Ink {
        switch self {
        case .normal, .planned, .starting: .dim
        case .cutOff: .warning
        case .overloaded, .down: .failure
        }
    }
}

/// Shapes that several scenes share.
extension Canvas {
    /// The minimum box height for both lines of `labels`.
    static let twoLineHeight: Double = 32

    /// The box of a server or a shard.
    package func frame(_ box: Rect, _ condition: Condition = .normal) {
        let radius = min(9, box.height / 3)
        let corner = Point(box.maxX - 3, box.y + 4)
        switch condition {
        case .normal: rect(box, .tinted, .rule, radius: radius, key: "box")
        case .planned: rect(box, .dashed, .dim, radius: radius, key: "box")
        case .starting:
            rect(box, .dashed, .dim, radius: radius, key: "box")
            circle(corner, radius: 6, .hatched, .dim)
        case .cutOff:
            rect(box, .tinted, .warning, radius: radius, key: "box")
            circle(corner, radius: 6, .outline, .warning)
            stroke(.line(corner.moved(-4, 4), corner.moved(4, -4)), .warning)
        case .overloaded:
            rect(box, .tinted, .failure, radius: radius, key: "box")
            fill(.polygon([corner.moved(0, -6), corner.moved(7, 6), corner.moved(-7, 6)]), .solid, .failure)
        case .down:
            rect(box, .dashed, .failure, radius: radius, key: "box")
            failureMark(at: corner, radius: 7)
        }
    }

    /// A box with a centred title and a line of detail: a client, a router, a balancer.
    package func node(_ box: Rect, _ title: String, _ detail: String = "", border: Ink = .rule, fill: Fill = .outline) {
        rect(box, fill, border, radius: 9, key: "box")
        let hasDetail: Bool = !isNarrow || box.height >= Self.twoLineHeight
        labels(
            title, hasDetail ? detail : "", at: box.centre, anchor: .middle, maxWidth: box.width - pick(10, narrow: 2))
    }

    /// A bold title over a small line of detail, centred vertically on `point`.
    package func labels(
        _ title: String, _ detail: String, at point: Point, detailInk: Ink = .dim, anchor: Anchor = .start,
        maxWidth: Double
    ) {
        let offset: Double = detail.isEmpty || options.isThumbnail ? 0 : 8
        text(title, at: point.moved(0, -offset), .bold, anchor: anchor, maxWidth: maxWidth, key: "title")
        text(detail, at: point.moved(0, 8.5), .small, detailInk, anchor: anchor, maxWidth: maxWidth, key: "detail")
    }

    /// A cross in a circle: a broken link, a lost message.
    package func failureMark(at centre: Point, radius: Double = 9) {
        circle(centre, radius: radius, .outline, .failure)
        stroke(.cross(centre, size: radius * 0.42), .failure)
    }

    /// A small terminal, on the process that the learner's shell is connected to.
    func shellMark(at centre: Point) {
        named(["shell"]) {
            rect(Rect(centre: centre, 20, 14), .solid, .text, radius: 3)
            let tip = centre.moved(-2, 0)
            let prompt: Path = .line(tip.moved(-4, -3), tip) + .line(tip, tip.moved(-4, 3))
            stroke(prompt + .line(centre.moved(1, 3), centre.moved(6, 3)), .card)
        }
    }

    package func arrow(_ from: Point, _ to: Point, _ ink: Ink, _ style: Stroke = .solid, key: String? = nil) {
        stroke(.line(from, to), ink, style, key: key)
        stroke(.arrowhead(at: to, from: from), ink, key: key.map { $0 + "-head" })
    }

    /// A horizontal bar that is filled to `share`, from 0 to 1.
    package func meter(_ box: Rect, share: Double, _ ink: Ink, key: String) {
        let radius = min(5, box.height / 2)
        let width = box.width * (share.isFinite ? min(max(share, 0), 1) : 0)
        rect(box, .wash, .dim, radius: radius, key: key + "-track")
        rect(Rect(box.x, box.y, width, box.height), .solid, ink, radius: radius, key: key)
    }

    /// A short text on a rounded background.
    package func pill(_ text: String, at centre: Point, _ ink: Ink, maxWidth: Double, key: String) {
        let width = min(TextStyle.small.width(of: text) + 16, maxWidth)
        rect(Rect(centre: centre, width, 20), .wash, ink, radius: 10, key: key)
        self.text(text, at: centre, .small, ink, anchor: .middle, maxWidth: width - 12, key: key + "-text")
    }

    /// Several lines, of which the first is centred vertically on `point`. Returns the position of the next line.
    @discardableResult
    package func paragraph(
        _ text: String, at point: Point, _ style: TextStyle = .small, _ ink: Ink? = nil, anchor: Anchor = .start,
        width: Double, maxLines: Int
    ) -> Point {
        var point = point
        for line in style.wrapping(text, in: width, maxLines: maxLines) {
            self.text(line, at: point, style, ink, anchor: anchor, maxWidth: width)
            point.y += style.height + 1.5
        }
        return point
    }

    /// For a scene whose subject does not exist yet.
    package func placeholder(_ sentence: String) {
        let box = Rect(centre: bounds.centre, pick(420, narrow: 320), 90)
        rect(box, .dashed, .dim, radius: 12)
        let start: Point = box.centre.moved(0, -6)
        paragraph(sentence, at: start, .body, .dim, anchor: .middle, width: box.width - 30, maxLines: 2)
    }
}
