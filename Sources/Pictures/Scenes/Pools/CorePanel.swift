import CloudPlatform
import LabViews
import Wording

/// A server's cores, each filled as far as it is busy, above the requests that wait for one.
struct CorePanel {
    let cores: PoolsSnapshot.Cores

    static let height: Double = 88
    private static let maxBoxes: Int = 8

    func draw(in area: Rect, on canvas: Canvas) {
        // Idle cores explain a low throughput, and a queue explains a long time in the database.
        let isWasteful: Bool = canvas.misses("throughput") && cores.utilisation < 0.95
        let isCrowded: Bool = canvas.misses("backlog") && cores.queued > 0
        let boxes = Rect(area.x, area.y, area.width, 28).columns(min(cores.count, Self.maxBoxes), gap: 5)
        for (index, box) in boxes.enumerated() {
            canvas.rect(box, isWasteful ? .tinted : .outline, isWasteful ? .failure : .rule, key: "core-\(index)")
            let busy = Rect(box.x, box.y, box.width * cores.utilisation, box.height)
            canvas.rect(busy, .solid, .owner(1), key: "busy-\(index)")
        }
        canvas.text(
            "\(counted(cores.count, "core")), \(Figure.percent(1 - cores.utilisation)) idle",
            at: Point(area.x, area.y + 40), .small, isWasteful ? .failure : .text, maxWidth: area.width, key: "idle")
        guard cores.queued > 0 else { return }
        let ink: Ink = isCrowded ? .failure : .dim
        let dots = Array(repeating: RequestDot(ink: ink), count: min(cores.queued, 16))
        canvas.queue(dots, of: cores.queued, head: Point(area.maxX, area.y + 61), length: area.width)
        canvas.text(
            "queue for a core", at: Point(area.maxX, area.y + 76), .small, ink, anchor: .end, maxWidth: area.width,
            key: "queue")
    }
}
