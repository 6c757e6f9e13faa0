import BSON
package import LabSandbox
import ShardCluster
import Signatures
import Wording

/// Every collection's documents on their shards, and those that the last `measureRequest` has used.
package struct DocumentsScene: Scene {
    package static let kind: String = "documents"
    package static let title: String = "Documents"
    package static let keywords: [String] = ["measureRequest("]

    struct Cost: Equatable {
        let text: String
        let isOverBudget: Bool
    }

    let shards: [ShardContents]
    /// The title of the measured request; nil if there is none, or the documents have changed since.
    let request: String?
    let costs: [Cost]
    /// Says which collections and shards are left out.
    let omission: String?
    private let problem: String?

    static let maxCollections: Int = 5
    static let maxShards: Int = 4

    package static func subjects(in sandbox: Sandbox) -> [String] { [] }

    package static func isAvailable(in sandbox: Sandbox) -> Bool { sandbox.lastMeasuredRequest != nil }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let measured = sandbox.lastMeasuredRequest.flatMap { $0.isCurrent(in: sandbox.cluster) ? $0 : nil }
        let cluster = measured?.cluster ?? sandbox.cluster
        let accesses = measured?.accesses
        let used = Set(accesses.map { Array($0.read.keys) + $0.written.keys }?.map(\.namespace) ?? [])
        let active = cluster.activeShards
        let names = cluster.collectionPlaces.filter { $0.set == nil }.map(\.namespace).sorted().filter { name in
            active.contains { cluster.ownedDocuments(of: name, on: $0) > 0 }
        }
        let shown = (names.filter(used.contains) + names.filter { !used.contains($0) }).prefix(Self.maxCollections)
        shards = active.prefix(Self.maxShards).map {
            ShardContents(of: $0, collections: shown.sorted(), in: cluster, accesses: accesses)
        }
        let omitted = [(names.count - shown.count, "more collection"), (active.count - shards.count, "more shard")]
            .filter { $0.0 > 0 }.map { counted($0.0, $0.1) }
        omission = omitted.isEmpty ? nil : "Not shown: \(listed(omitted))."
        request = measured?.title
        problem = measured?.problem
        costs = MeasuredRequest.Measure.allCases.compactMap { measured?.cost($0) }
    }

    package var caption: String {
        if let problem { return problem }
        guard let request else { return "The documents on each shard." }
        return "\(request) uses the highlighted documents."
    }

    package var captionIsFailure: Bool { problem != nil }
    package var headlines: [Headline] { [] }
    package var level: Level? { nil }

    package func events(since earlier: Self) -> [SceneEvent] { [] }

    package func draw(on canvas: Canvas, target: Self?) { DocumentsDrawing(self, on: canvas).draw() }

    package var tables: [SceneTable] {
        let rows = shards.flatMap { shard in
            shard.collections.flatMap { collection in
                let documents = collection.tiles.map {
                    ["{\(DocumentText.summary(of: $0.document))}", $0.use?.rawValue ?? ""]
                }
                return (documents + (collection.rest.map { [[$0, ""]] } ?? [])).map {
                    [shard.name, collection.name] + $0
                }
            }
        }
        let title = omission.map { "Documents. \($0)" } ?? "Documents"
        let documents = SceneTable(title, columns: ["shard", "collection", "document", "use"], rows: rows)
        guard let request else { return [documents] }
        return [SceneTable(request, columns: ["cost"], rows: costs.map { [$0.text] }), documents]
    }
}

extension MeasuredRequest {
    /// Nil for bytes and for a zero, unless there is a budget for them.
    fileprivate func cost(_ measure: Measure) -> DocumentsScene.Cost? {
        let amount = costs[measure, default: 0]
        let isComplete = accesses.isComplete(for: measure)
        let prefix = isComplete ? "" : "at least "
        let text = "\(measure.label): \(prefix)\(Figure.whole(amount))"
        if let limit = budget[measure] {
            return DocumentsScene.Cost(
                text: "\(text) (budget: \(Figure.whole(limit)))", isOverBudget: amount > limit || !isComplete)
        }
        guard amount > 0, measure != .bytesRead, measure != .bytesWritten else { return nil }
        return DocumentsScene.Cost(text: text, isOverBudget: false)
    }
}

extension MeasuredRequest.Measure {
    fileprivate var label: String {
        switch self {
        case .commands: "Commands"
        case .shards: "Shards"
        case .documentsRead: "Documents read"
        case .bytesRead: "Bytes read"
        case .documentsWritten: "Documents written"
        case .bytesWritten: "Bytes written"
        }
    }
}
