/// The layout of the cloud scene. The path runs from left to right, or from top to bottom in the narrow layout.
struct CloudLayout {
    let layout: SceneLayout

    var you: Rect { layout.pick(Rect(0, 68, 52, 52), narrow: Rect(8, 0, 52, 20)) }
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
        return Rect(centre: Point(cell.centre.x, 94), station.isGate ? 12 : cell.width - 16, station.isGate ? 76 : 60)
    }

    /// A point on the path, `distance` before it reaches a box.
    func entry(of box: Rect, distance: Double = 0) -> Point {
        layout.pick(box.left.moved(-distance, 0), narrow: box.top.moved(0, -distance * 0.7))
    }

    func exit(of box: Rect) -> Point { layout.pick(box.right, narrow: box.bottom) }
}
