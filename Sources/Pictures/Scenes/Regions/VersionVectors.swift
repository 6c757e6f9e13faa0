import BSON
import CloudPlatform
import LabSandbox

/// For the key that was written last to a store with siblings: how many writes each region has seen from each region.
struct VersionVectors: Equatable {
    /// The regions of the store's leaders, in the order of a vector's counts.
    private let regions: [Int]
    private let vectors: [Int: [Int]]

    private static let maxCells: Int = 4

    init?(of store: RegionalStore, regionNames: [String], in sandbox: Sandbox) {
        guard store.policy == .versionVectors, let key = store.key else { return nil }
        let regions = store.leaders.map(\.region).sorted()
        var copy = sandbox
        var vectors: [Int: [Int]] = [:]
        for region in regions {
            let read = try? copy.call("regions.get", [.string(store.name), .string(regionNames[region]), .string(key)])
            let context = read?.document?["context"]?.document
            vectors[region] = regions.map { Int(context?[regionNames[$0]]?.int64 ?? 0) }
        }
        self.regions = regions
        self.vectors = vectors
    }

    func text(of region: Int) -> String { (vectors[region] ?? []).map(String.init).joined(separator: ", ") }

    /// One cell for each count, in the colour of the region whose writes it counts.
    func draw(of region: Int, in row: Rect, on canvas: Canvas) {
        guard let vector = vectors[region], vector.count <= Self.maxCells else {
            canvas.text(text(of: region), at: row.centre, .small, anchor: .middle, maxWidth: row.width)
            return
        }
        var area = row
        if row.width > 150, vector.count <= 3 {
            canvas.text("version vector", at: row.left, .small, maxWidth: row.width - 62)
            area = Rect(row.maxX - 60, row.y, 60, row.height)
        }
        for (index, cell) in area.columns(vector.count, gap: 2, maxWidth: 22).enumerated() {
            let ink = Ink.owner(regions[index])
            let hasWrites = vector[index] > 0
            canvas.rect(cell, hasWrites ? .solid : .tinted, ink, radius: 3)
            canvas.text(
                String(vector[index]), at: cell.centre, .small, hasWrites ? ink.label : ink, anchor: .middle,
                maxWidth: cell.width)
        }
    }
}
