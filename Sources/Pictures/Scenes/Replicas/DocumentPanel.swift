import BSON
import LabViews
import QueryLanguage
import ShardCluster
import ShardStorage
import Wording

/// The first documents of a collection that a replica set holds, each with its first numeric field.
struct DocumentPanel: Equatable {
    struct Row: Equatable {
        let id: String
        let value: String
        /// The value minus the expected one; nil if none is expected.
        let error: Double?

        var errorText: String {
            error.map { $0 == 0 ? "\u{2713}" : ($0 > 0 ? "+" : "\u{2212}") + Figure.compact(abs($0)) } ?? ""
        }
    }

    let collection: String
    let field: String
    let rows: [Row]
    /// The collection of pending work, unless it is empty.
    let pending: String?

    static let box = Rect(0, 178, 124, 96)
    private static let maxRows: Int = 4
    private static let maxScanned: Int = 64

    /// - Parameter others: Optionally a collection with the expected values, and then one with the pending work.
    init(_ namespace: Namespace, others: [Namespace], on shard: ShardID, in cluster: Cluster) {
        let orphaned: [ShardKeyRange] = cluster.hiddenRanges(of: namespace, on: shard) ?? []
        let pattern: ShardKeyPattern? = cluster.catalog.collections[namespace]?.pattern
        var documents: [BSONDocument] = []
        var scanned: Int = 0
        try? cluster[shard].collections[namespace]?.forEach(.collectionScan) { _, document in
            let key = try? pattern?.key(of: document)
            let isOrphan: Bool? = key.map { key in orphaned.contains { $0.min.key <= key && key < $0.max.key } }
            if isOrphan != true { documents.append(document) }
            scanned += 1
            return documents.count < Self.maxRows && scanned < Self.maxScanned
        }
        let field = documents.first?.firstNumericField ?? "value"
        let expected = others.prefix(1).flatMap { name in cluster.shards.compactMap { $0.collections[name] } }
        self.field = field
        collection = namespace.collection
        pending = others.dropFirst().first { !cluster.latestDocuments(in: $0, limit: 1).isEmpty }?.collection
        rows = documents.map { document in
            let id = document["_id"] ?? .null
            let due = expected.compactMap { $0.document(withID: id)?[field]?.double }.first
            let error = due.map { (document[field]?.double ?? 0) - $0 }
            return Row(id: id.shortText, value: document[field]?.shortText ?? "", error: error)
        }
    }

    var isCompared: Bool { rows.contains { $0.error != nil } }
    /// A difference is not a failure while work is pending.
    var errorInk: Ink { pending == nil ? .failure : .warning }

    var table: SceneTable {
        SceneTable(
            "First documents of \(collection)", columns: ["_id", field] + (isCompared ? ["difference"] : []),
            rows: rows.map { [$0.id, $0.value] + (isCompared ? [$0.errorText] : []) })
    }

    /// The narrow layout has the documents in two lines beside the client, without a title.
    func draw(on canvas: Canvas) {
        let box = canvas.pick(Self.box, narrow: Rect(118, 0, 234, 34))
        let list = canvas.pick(Rect(3, box.y + 23, box.width - 6, 69), narrow: box.inset(2, 2))
        let lines = canvas.pick(4, narrow: 2)
        let cells = list.columns(Self.maxRows / lines, gap: 2).flatMap { $0.rows(lines, gap: 1) }
        canvas.part("documents", label: "First documents of \(collection)", commands: []) {
            canvas.rect(box, .tinted, .rule, radius: 6, key: "box")
            canvas.text(canvas.pick(collection, narrow: ""), at: Point(6, box.y + 13), .bold, maxWidth: 110)
            if rows.isEmpty { canvas.text("none found", at: list.left.moved(3, 0), .small, maxWidth: list.width) }
            for (row, cell) in zip(rows, cells) {
                let ink = row.error == 0 ? Ink.good : errorInk
                let end = cell.right.moved(isCompared ? -46 : -3, 0)
                if row.error != nil { canvas.rect(cell, .wash, ink) }
                canvas.text(row.errorText, at: cell.right.moved(-3, 0), .small, ink, anchor: .end, maxWidth: 42)
                let value = canvas.text(row.value, at: end, .small, .text, anchor: .end, maxWidth: end.x - cell.x - 24)
                canvas.text("#" + row.id, at: cell.left.moved(3, 0), .small, maxWidth: value.x - cell.x - 5)
            }
        }
    }
}

extension BSONDocument {
    var firstNumericField: String? { first { $0.key != "_id" && $0.value.double != nil }?.key }
}
