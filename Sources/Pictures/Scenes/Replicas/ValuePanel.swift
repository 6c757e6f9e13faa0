import BSON
import CloudPlatform
import ShardCluster

/// One document's first numeric field on each member, and which of these values a reader gets.
struct ValuePanel: Equatable {
    enum Quality: Int { case current, stale, dirty }

    /// Such as "price of tea".
    let title: String
    /// For each member, what the read concerns `local` and `majority` return.
    let values: [[String]]

    /// - Parameter part: Such as "shop.prices/tea".
    init?(_ part: String, on shard: ShardID, in cluster: Cluster) {
        let versions = cluster.replicaVersions(ofDocument: part, on: shard)
        guard let document = versions.joined().compactMap({ $0 }).first, let field = document.firstNumericField
        else { return nil }
        title = "\(field) of \(document["_id"]?.shortText ?? "")"
        values = versions.map { $0.map { $0?[field]?.shortText ?? "none" } }
    }

    /// What the members that the reader asks would answer.
    func answers(in view: ReplicaView) -> [(member: Int, column: Int, quality: Quality)] {
        guard let reader = view.reader, reader.status == .served || reader.status == .stale else { return [] }
        let column = ["local", "available"].contains(reader.readConcern ?? "local") ? 0 : 1
        return reader.targets.map { member in
            let value = values[member][column]
            let isDirty = value != values[member][1] && view.group.members[member].isCutOff
            let isStale = view.group.primary.map { !values[$0].contains(value) } ?? false
            return (member, column, isDirty ? .dirty : isStale ? .stale : .current)
        }
    }

    func draw(in panel: MemberPanel) {
        let canvas = panel.canvas
        let answers = answers(in: panel.view)
        let levels = panel.view.reader == nil ? ["on each member"] : ["local", "majority"]
        let cells = { (row: Rect) in Rect(row.x + 22, row.y, row.width - 22, row.height).columns(levels.count, gap: 6) }
        let heading = canvas.pick(Point(panel.area.x, 8), narrow: Point(108, 46))
        canvas.text(title, at: heading, .bold, maxWidth: canvas.pick(panel.area.width, narrow: 108), key: "title")
        for (level, cell) in zip(levels, cells(panel.area)) {
            canvas.text(
                level, at: Point(cell.centre.x, canvas.pick(30, narrow: 46)), .small, anchor: .middle,
                maxWidth: cell.width)
        }
        for (member, row) in panel.rows(maxHeight: 32) {
            panel.drawLetter(of: member, in: row, key: nil)
            for (column, cell) in cells(row).enumerated() {
                let quality = answers.first { $0.member == member && $0.column == column }?.quality
                let isCommitted = values[member][column] == values[member][1]
                let ink: Ink = quality.map { $0 == .current ? .good : .failure } ?? (isCommitted ? .dim : .warning)
                let note = quality.map { [" (read)", " (stale)", " (dirty)"][$0.rawValue] } ?? ""
                canvas.rect(cell, quality != nil ? .tinted : isCommitted ? .wash : .dashed, ink)
                canvas.text(
                    values[member][column] + note, at: cell.centre, canvas.pick(.bold, narrow: .small), ink,
                    anchor: .middle, maxWidth: cell.width)
            }
        }
    }
}
