/// The layout of the log, cache or health check panel: a heading, and a row for each member.
struct MemberPanel {
    let view: ReplicaView
    let circle: MemberCircle
    let canvas: Canvas

    /// The first 22 units of a row are for the member's letter. The narrow layout has the member itself there.
    var area: Rect { canvas.pick(Rect(466, 0, 254, 204), narrow: Rect(196, 0, 156, 204)) }

    func rows(maxHeight: Double) -> [(member: Int, row: Rect)] {
        let count: Int = view.shown.count
        guard canvas.isNarrow else {
            let rows: [Rect] = Rect(area.x, 42, area.width, area.height - 42)
                .rows(count, gap: count > 5 ? 4 : 10, maxHeight: maxHeight)
            return zip(view.shown, rows).map { ($0, $1) }
        }
        let height: Double = min(maxHeight - 4, circle.rowHeight - 8)
        return view.shown.compactMap { member in
            circle.seat(of: member).map { (member, Rect(area.x, $0.y - height / 2, area.width, height)) }
        }
    }

    func drawLetter(of member: Int, in row: Rect, key: String?) {
        if !canvas.isNarrow { canvas.text(view.letter(member), at: row.left, .bold, maxWidth: 20, key: key) }
    }

    /// The narrow layout's heading, which is one line. It leaves out the notes that do not fit, the last ones first.
    func drawShortHeading(_ title: String, notes: [String]) {
        var notes: [String] = notes
        let room: Double = 328 - TextStyle.bold.width(of: title)
        while TextStyle.small.width(of: notes.joined(separator: "; ")) > room { notes.removeLast() }
        let note: Rect = canvas.text(
            notes.joined(separator: "; "), at: Point(area.maxX, 46), .small, anchor: .end, maxWidth: room, key: "scale")
        canvas.text(title, at: note.left.moved(-6, 0), .bold, anchor: .end, maxWidth: 110, key: "title")
    }
}
