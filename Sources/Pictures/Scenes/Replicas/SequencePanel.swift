import BSON
import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The numbers in a collection that should hold 1, 2, 3 and so on, around the first that is missing or repeated.
struct SequencePanel: Equatable {
    /// The first numeric field of the newest documents, sorted.
    let numbers: [Int]

    static let part: String = "sequence"
    private static let maxDocuments: Int = 1_000

    init(_ namespace: Namespace, in cluster: Cluster) {
        numbers = cluster.latestDocuments(in: namespace, limit: Self.maxDocuments).compactMap { document in
            document.firstNumericField.flatMap { document[$0]?.int64 }.map { Int(Int32(clamping: $0)) }
        }.sorted()
    }

    /// The first number that is not stored exactly once.
    var flaw: (number: Int, text: String)? {
        guard let (number, next) = zip(numbers, numbers.dropFirst()).first(where: { $0 + 1 != $1 }) else { return nil }
        guard number == next else { return (number + 1, "\(number + 1) is missing") }
        let copies = copies(of: number)
        return (number, "\(number) is stored \(copies == 2 ? "twice" : "\(copies) times")")
    }

    private func copies(of number: Int) -> Int { numbers.count { $0 == number } }

    func draw(in panel: MemberPanel) {
        let canvas = panel.canvas
        let area = canvas.pick(Rect(466, 26, 254, 178), narrow: Rect(218, 56, 134, 148))
        canvas.text("Stored numbers", at: Point(area.x, area.y - 14), .bold, maxWidth: area.width, key: "title")
        guard let first = numbers.first, let last = numbers.last else { return }
        let cells = area.rows(5, gap: 4).flatMap { $0.columns(canvas.pick(5, narrow: 3), gap: 4) }
        let start = max(first, flaw.map { $0.number - cells.count / 2 } ?? last + 1 - cells.count)
        let tiles = (start...last).prefix(cells.count).flatMap { repeatElement($0, count: max(copies(of: $0), 1)) }
        for (number, cell) in zip(tiles, cells) {
            let copies = copies(of: number)
            let ink: Ink = copies == 1 ? .text : .failure
            let fill: Fill = copies == 0 ? .dashed : .tinted
            canvas.rect(cell, fill, copies == 1 ? .rule : .failure, radius: 6)
            canvas.text(
                String(number), at: cell.centre, copies == 1 ? .small : .bold, ink, anchor: .middle,
                maxWidth: cell.width)
        }
    }
}
