import LabViews

/// A bar or a mark of a timeline, as its lanes and its legend draw it.
enum TimelineSymbol: Equatable {
    case mark(TimelinePicture.Mark.Kind)
    case severalMarks
    case noPrimary, down, fault, migration, criticalSection, failedMigration

    init(_ bar: TimelinePicture.Bar, in group: TimelinePicture.Group) {
        self =
            switch group {
            case .elections: .noPrimary
            case .members: .down
            case .faults: .fault
            case .migrations, .events: bar.hasFailed ? .failedMigration : .migration
            }
    }

    var name: String {
        switch self {
        case .mark(let kind): kind.name
        case .severalMarks: "several events"
        case .noPrimary: "no primary"
        case .down: "down"
        case .fault: "fault"
        case .migration: "migration"
        case .criticalSection: "critical section"
        case .failedMigration: "failed migration"
        }
    }

    /// A bar fills the box, and a mark stands at its centre.
    func draw(in box: Rect, on canvas: Canvas) {
        switch self {
        case .mark(let kind): Self.draw(kind, at: box.centre, on: canvas)
        case .severalMarks: canvas.circle(box.centre, radius: 9, .outline, .text)
        case .noPrimary: canvas.rect(box, .hatched, .warning, radius: 0)
        case .down: canvas.rect(box, .solid, .dim, radius: 0)
        case .fault: canvas.rect(box, .solid, .owner(3), radius: 0)
        case .migration: canvas.rect(box, .solid, .owner(5), radius: 0)
        case .criticalSection: canvas.rect(box, .solid, .owner(2), radius: 0)
        case .failedMigration: canvas.rect(box, .dashed, .failure, radius: 0)
        }
    }

    /// Each kind has its own shape.
    private static func draw(_ kind: TimelinePicture.Mark.Kind, at centre: Point, on canvas: Canvas) {
        switch kind {
        case .elected:
            canvas.fill(.polygon([centre.moved(0, -7), centre.moved(7, 6), centre.moved(-7, 6)]), .solid, .good)
        case .steppedDown:
            canvas.fill(.polygon([centre.moved(0, 7), centre.moved(7, -6), centre.moved(-7, -6)]), .solid, .owner(7))
        case .lost: canvas.stroke(.cross(centre, size: 5), .failure, width: 2)
        case .rollback:
            canvas.stroke(.line(centre.moved(5, -6), centre.moved(-4, 0), centre.moved(5, 6)), .failure, width: 2)
        case .notice: canvas.circle(centre, radius: 5, .solid, .accent)
        case .membership:
            let corners = [centre.moved(0, -7), centre.moved(6, 0), centre.moved(0, 7), centre.moved(-6, 0)]
            canvas.fill(.polygon(corners), .solid, .dim)
        }
    }
}
