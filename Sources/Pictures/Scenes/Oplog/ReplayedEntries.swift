import BSON
import LabViews
import ShardCluster
import Wording

/// The oplog entries around an accident, and which of them a replay has applied.
struct ReplayedEntries: Sendable, Equatable {
    struct Entry: Sendable, Equatable {
        /// Such as "insert 36".
        let title: String
        let time: BSONTimestamp
        let isApplied: Bool
        let isWanted: Bool

        var state: String {
            switch (isWanted, isApplied) {
            case (true, true): "replayed"
            case (true, false): "missing"
            case (false, true): "too far"
            case (false, false): "left out"
            }
        }
    }

    let entries: [Entry]
    /// All writes between the end of the replay and the accident, including those that are not drawn.
    let missing: Int

    static let part: String = "entries"
    private static let maxSearched: Int = 10_000

    /// Nil until something has been replayed.
    init?(of collection: Namespace, in oplog: Oplog, around accident: OplogSnapshot.Accident, marks: BackupMarks) {
        guard let replayed = marks.replayed, replayed > marks.restored ?? BSONTimestamp(raw: 0) else { return nil }
        let all = oplog.suffix(Self.maxSearched).filter {
            $0.namespace == collection.text && ($0.operation != .command || $0.optime.timestamp == accident.time)
        }
        guard let index = all.firstIndex(where: { $0.optime.timestamp == accident.time }) else { return nil }
        missing = all[..<index].count { $0.optime.timestamp > replayed }
        entries = all[max(0, index - 3)...].prefix(5).map { entry in
            let time = entry.optime.timestamp
            return Entry(
                title: Self.title(of: entry), time: time, isApplied: time <= replayed, isWanted: time < accident.time)
        }
    }

    private static func title(of entry: OplogEntry) -> String {
        let verbs: [OplogOperation: String] = [.insert: "insert", .update: "update", .delete: "delete"]
        guard let verb = verbs[entry.operation], let id = (entry.target ?? entry.object)["_id"] else {
            return entry.object.firstKey ?? ""
        }
        return "\(verb) \(id.shortText)"
    }

    var table: SceneTable {
        SceneTable(
            "Entries around the accident", columns: ["entry", "time", "state"],
            rows: entries.map { [$0.title, Self.clock($0.time), $0.state] })
    }

    private static func clock(_ time: BSONTimestamp) -> String { Figure.clock(seconds: Int64(time.seconds) % 86_400) }

    func draw(in area: Rect, on canvas: Canvas) {
        if !canvas.isNarrow { canvas.labels("oplog", "entries", at: Point(0, area.y + 30), maxWidth: area.x - 6) }
        let gap: Double = canvas.pick(14, narrow: 3)
        let boxes = Rect(area.x, area.y + 12, area.width, 36).columns(entries.count, gap: gap, maxWidth: 130)
        for (entry, box) in zip(entries, boxes) {
            var ink: Ink = entry.isApplied ? .good : .dim
            if entry.isApplied != entry.isWanted { ink = .failure }
            canvas.rect(box, entry.isApplied ? .tinted : .dashed, ink, radius: 6)
            canvas.text(
                entry.title, at: box.centre.moved(0, -8), canvas.pick(.bold, narrow: .small), .text, anchor: .middle,
                maxWidth: box.width - 2)
            canvas.text(
                Self.clock(entry.time), at: box.centre.moved(0, 8), .small, anchor: .middle, maxWidth: box.width)
            canvas.text(entry.state, at: box.bottom.moved(0, 10), .small, ink, anchor: .middle, maxWidth: box.width)
        }
        let next = entries.firstIndex { !$0.isApplied }
        guard let next, missing <= entries.count(where: \.isWanted) else { return }
        let x = boxes[next].x - gap / 2
        canvas.stroke(.line(Point(x, area.y + 9), Point(x, area.y + 54)), .text, width: 2.5)
        canvas.textIfFree("your limit", at: Point(x, area.y + 1), .bold, anchor: next == 0 ? .start : .middle)
    }
}
