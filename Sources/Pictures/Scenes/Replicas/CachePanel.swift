import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// For each member, how much of the data fits in its cache.
struct CachePanel {
    let view: ReplicaView
    let hardware: ReplicationSnapshot.Hardware

    var largestGB: Double { max(hardware.machines.map(\.cacheGB).max() ?? 0, hardware.workingSetGB, 2) }

    func draw(in panel: MemberPanel) {
        let (canvas, area) = (panel.canvas, panel.area)
        let data = "\(Figure.decimal(hardware.workingSetGB, places: 1)) GB of data"
        let smallest = hardware.machines.map(\.cacheGB).min() ?? 0
        let unused = smallest - hardware.workingSetGB
        let note = unused < 0 ? "striped: read from disk" : "\(Figure.decimal(unused, places: 1)) GB unused"
        if canvas.isNarrow {
            panel.drawShortHeading("Caches", notes: [data, note])
        } else {
            let title = canvas.text("Caches", at: Point(area.x, 8), .bold, maxWidth: 70, key: "title")
            canvas.text(data, at: title.right.moved(8, 0), .small, maxWidth: 180, key: "data")
            let ink: Ink = canvas.goal(for: "cost") == nil ? .dim : canvas.misses("cost") ? .warning : .text
            canvas.text(note, at: Point(area.x, 25), .small, ink, maxWidth: area.width)
        }
        let scale = (area.width - 22) / canvas.extent(of: .cache, needed: largestGB)
        for (index, row) in panel.rows(maxHeight: 44) {
            canvas.group("cache-" + view.group.members[index].name) {
                panel.drawLetter(of: index, in: row, key: "letter")
                draw(index, in: Rect(row.x + 22, row.y, row.width - 22, row.height), scale: scale, on: canvas)
            }
        }
    }

    private func draw(_ index: Int, in row: Rect, scale: Double, on canvas: Canvas) {
        let (member, machine) = (view.group.members[index], hardware.machines[index])
        let hasLabel = row.height >= 40
        let bar = { (from: Double, to: Double) in
            Rect(
                row.x + from * scale, row.y + (hasLabel ? 18 : 0), (to - from) * scale, row.height - (hasLabel ? 20 : 0)
            )
        }
        if hasLabel {
            let size: String = "\(machine.cpus) CPUs, \(Figure.decimal(machine.cacheGB)) GB"
            let text: String = canvas.pick("\(member.tier ?? ""): \(size) cache", narrow: size)
            canvas.text(text, at: Point(row.x, row.y + 7), .small, maxWidth: row.width, key: "machine")
        }
        guard member.state == .running else { return canvas.rect(bar(0, machine.cacheGB), .dashed, .dim, key: "cache") }
        let cached = min(machine.cacheGB, hardware.workingSetGB)
        let isOversized = canvas.misses("cost") && cached < machine.cacheGB
        canvas.rect(bar(0, machine.cacheGB), .tinted, isOversized ? .warning : member.ink, key: "cache")
        canvas.rect(bar(0, cached), .solid, member.ink, key: "cached")
        if cached < hardware.workingSetGB {
            canvas.rect(bar(cached, hardware.workingSetGB), .hatched, .warning, key: "disk")
        }
    }
}
