import BSON
import LabViews
import ShardCluster
import Wording

/// The chunks inside the shards' rows, as wide as their number of documents, and those that are moving.
///
/// The documents of the shell's last insert are a lighter block after a shard's chunks.
struct RangesDrawing {
    private struct Slot {
        let segment: KeyAxis.Segment
        let box: Rect
        let isEmpty: Bool
        /// Whether this is the destination slot of a moving chunk.
        let isDestination: Bool
    }

    private let scene: ShardsScene
    private let rows: [ShardRow]
    private let canvas: Canvas
    /// The documents that each shard would hold with the solution's distribution.
    private let wanted: [String: Double]
    /// A task's limit, in documents of one shard.
    private let limit: Double?
    private let goal: SceneGoal?
    /// The number of documents that fills a row.
    private let scale: Double

    /// With more chunks than this, chunks have no menus, so that keyboard users can tab past them quickly.
    private static let maxMenus = 20

    init(scene: ShardsScene, rows: [ShardRow], target: ShardsScene?, canvas: Canvas) {
        (self.scene, self.rows, self.canvas) = (scene, rows, canvas)
        let total = Double(scene.data.documents)
        var wanted: [String: Double] = [:]
        if let goal = target?.data, goal.documents > 0 {
            let factor = total > 0 && goal.namespace == scene.data.namespace ? total / Double(goal.documents) : 1
            for shard in goal.shards { wanted[shard.name] = Double(shard.documents) * factor }
        }
        self.wanted = wanted
        let number: SceneGoal? = canvas.goal(for: "documents") ?? canvas.goal(for: "emptiest")
        let share: SceneGoal? = canvas.goal(for: "share")
        goal = number ?? share
        let marked: Double? = number?.limit ?? share.map { $0.limit / 100 * total }
        limit = marked.flatMap { total > 0 && $0 > 0 && $0.isFinite ? $0 : nil }
        let largest: Double = canvas.extent(of: .shardDocuments, needed: scene.maxDocuments)
        let maxTotal: Double = canvas.extent(of: .totalDocuments, needed: total)
        let maxLimit: Double = number?.limit ?? (share?.limit ?? 0) / 100 * maxTotal
        let rounded = ChartGrid.roundedUp(max(largest, maxTotal > 0 ? maxLimit : 0, wanted.values.max() ?? 0, 1))
        // With a rounded scale, the fullest row can get shorter as it grows, which hides what the balancer does.
        let margin: Double? = scene.gap.map { $0.documents.upperBound - $0.documents.lowerBound }
        let hasMarks = marked != nil || !wanted.isEmpty
        scale = hasMarks ? rounded : margin.map { largest + $0 } ?? rounded
    }

    func draw() {
        canvas.named(scene.gap == nil ? [] : ["gap"]) { scene.gap?.draw(across: rows, scale: scale, on: canvas) }
        drawLimit()
        var slots: [Slot] = []
        for row in rows {
            guard case .shard(let index) = row.content else { continue }
            var end: Double = row.track.x
            if let axis = scene.data.axis, !axis.isSample, !axis.isDrawnByOwner {
                let own: [Slot] = self.slots(of: axis, shard: index, in: row.track)
                slots += own
                end = own.last.map { $0.box.maxX + 3 } ?? end
            } else {
                canvas.named(scene.names(ofShard: index) + ["chunks"]) { end = drawWhole(index, in: row) }
            }
            canvas.named(scene.names(ofShard: index) + ["new"]) { drawNew(index, from: end, in: row) }
        }
        let arrows: [MoveArrow?] = scene.data.moves.map { move in
            func box(isDestination: Bool) -> Rect? {
                slots.first { $0.segment.move == move.number && $0.isDestination == isDestination }?.box
            }
            return MoveArrow(
                from: move.from, to: move.to, slots: (box(isDestination: false), box(isDestination: true)),
                progress: move.progress, rows: rows)
        }
        for slot in slots where slot.segment.move == nil {
            let isCovered: Bool = arrows.contains { $0?.box.intersects(Rect(centre: slot.box.centre, 90, 24)) == true }
            canvas.named(scene.names(of: slot.segment)) { draw(slot, isLabelled: !isCovered) }
        }
        for case (let move, let arrow?) in zip(scene.data.moves, arrows) {
            let ends: [String] = scene.names(ofShard: move.from) + scene.names(ofShard: move.to)
            canvas.named(["chunks", "balancer", "moves"] + ends) {
                draw(move, on: arrow, slots.filter { $0.segment.move == move.number })
            }
        }
        drawCollectionMove()
        drawGoals()
    }

    private func newDocuments(on shard: Int) -> Int {
        min(scene.data.axis?.inserted?[shard] ?? 0, scene.data.shards[shard].documents)
    }

    private func slots(of axis: KeyAxis, shard: Int, in track: Rect) -> [Slot] {
        let incoming = scene.data.moves.first { $0.to == shard }?.number
        let indexes = axis.segments.indices.filter {
            axis.segments[$0].shard == shard || axis.segments[$0].move != nil && axis.segments[$0].move == incoming
        }
        // Only a sample of the new documents is known by chunk.
        let new = Double(newDocuments(on: shard))
        let sample: [Int] = axis.arrivals.map(\.segment).filter { axis.segments[$0].shard == shard }
        let old: [Double] = indexes.map { index in
            let share = Double(sample.count { $0 == index }) / Double(max(sample.count, 1))
            return max(0, Double(axis.segments[index].documents) - new * share)
        }
        let mostChunks = Double(max(1, scene.data.shards.map(\.chunks).max() ?? 1))
        var minWidth = scene.data.documents == 0 ? min(150, track.width / mostChunks) : 7
        if scene.data.documents > 0, axis.segments.count > Self.maxMenus {
            // Otherwise many small chunks would make a shard look fuller than one with a few large ones.
            minWidth = min(minWidth, track.width / 10 / Double(max(indexes.count, 1)))
        }
        let widths = old.map { max(minWidth, $0 / scale * track.width) }
        let squeeze = min(1, track.width * (1 - new / scale) / max(widths.reduce(0, +), 1))
        var left = track.x
        return indexes.indices.map { place in
            let (segment, width) = (axis.segments[indexes[place]], widths[place] * squeeze)
            defer { left += width }
            let box = Rect(left, track.y, width - min(3, width / 4), track.height)
            return Slot(segment: segment, box: box, isEmpty: old[place] == 0, isDestination: segment.shard != shard)
        }
    }

    /// One bar for an unsharded collection, or for too many chunks. Returns where it ends.
    private func drawWhole(_ index: Int, in row: ShardRow) -> Double {
        let shard = scene.data.shards[index]
        var box = row.track
        guard shard.documents > 0 else { return box.x }
        box.width = max(4, box.width * Double(shard.documents - newDocuments(on: index)) / scale)
        canvas.rect(box, .solid, scene.ink(ofShard: index), key: "all-" + shard.name)
        label([[shard.chunks > 0 ? counted(shard.chunks, "chunk") : "everything"]], in: box, .card)
        return box.maxX + 3
    }

    private func drawNew(_ index: Int, from left: Double, in row: ShardRow) {
        guard let text = scene.newDocumentsText(in: row) else { return }
        let (new, track): (Int, Rect) = (newDocuments(on: index), row.track)
        let box = Rect(left, track.y, new > 0 ? max(3, track.width * Double(new) / scale - 3) : 0, track.height)
        if new > 0 { canvas.rect(box, .shade, scene.ink(ofShard: index), key: "new-" + row.name) }
        guard !canvas.isNarrow else { return }
        canvas.textIfFree(
            text, at: box.right.moved(new > 0 ? 6 : 3, 0), .small, new > 0 ? .text : .dim, key: "added-" + row.name)
    }

    private func draw(_ slot: Slot, isLabelled: Bool) {
        let (segment, box, ink) = (slot.segment, slot.box, scene.ink(ofShard: slot.segment.shard))
        part(for: segment) {
            let fill: Fill = segment.isJumbo ? .hatched : slot.isEmpty ? .tinted : .solid
            canvas.rect(box, fill, ink, radius: min(4, box.width / 2), key: "r")
            let isTooLarge = Double(segment.bytes) / 0x1p20 > canvas.goal(for: "chunkSize")?.limit ?? .infinity
            if isTooLarge { canvas.rect(box.inset(-2, -2), .dashed, .warning, radius: 6, key: "large") }
            guard isLabelled else { return }
            guard segment.isJumbo || isTooLarge else {
                return label(labels(of: segment), in: box, slot.isEmpty ? ink : .card)
            }
            guard box.width > 54, box.height >= 15 else { return }
            canvas.rect(Rect(centre: box.centre, 52, 15), .wash, .warning, radius: 7.5, key: "j")
            label([[segment.isJumbo ? "jumbo" : "too big"]], in: box, .warning)
        }
    }

    private func part(for segment: KeyAxis.Segment, _ shape: () -> Void) {
        let key = ShardKeyText.id(of: segment)
        guard scene.data.axis?.segments.count ?? 0 <= Self.maxMenus else { return canvas.group(key, shape) }
        let name = "Chunk " + ShardKeyText.interval(segment.range)
        let owner = scene.data.shards[segment.shard].name
        let description = "\(name) on \(owner), \(counted(segment.documents, "document"))"
        canvas.part(
            key, name: name, label: description + (segment.isJumbo ? ", jumbo" : ""),
            commands: scene.commands(for: segment), drops: scene.moves(of: segment), shape)
    }

    /// The chunk's keys and its number of documents, the most complete label first.
    private func labels(of segment: KeyAxis.Segment) -> [[String]] {
        guard let axis = scene.data.axis else { return [] }
        guard axis.segments.count > 1 else { return [["all keys"]] }
        let keys = KeyLabels(pattern: axis.pattern).labels(of: segment)
        // After an insert, a chunk is drawn without its new documents.
        guard axis.inserted == nil, segment.documents > 0 else { return keys }
        let count: String = ShardRowsDrawing.count(segment.documents)
        let counted = keys.filter { $0.count == 1 }.flatMap { [[$0[0], "\(count) docs"], [$0[0], count]] }
        // Two bare numbers would be ambiguous.
        let clear = counted.filter { $0[1] != count || segment.commonValues.first?.string != nil }
        if !segment.commonValues.isEmpty { return clear + keys }
        return axis.pattern.fields.count > 1 ? clear.prefix(1) + keys : clear + [[count, "docs"]] + keys
    }

    /// Draws the first of the labels that fits.
    private func label(_ labels: [[String]], in box: Rect, _ ink: Ink) {
        let height: Double = TextStyle.small.height + 0.1
        let fitting: [String]? = labels.first { lines in
            Double(lines.count) * height <= box.height
                && lines.allSatisfy { TextStyle.small.width(of: $0) + 2 <= box.width }
        }
        guard let lines = fitting else { return }
        for (index, line) in lines.enumerated() {
            let point: Point = box.centre.moved(0, (Double(index) - Double(lines.count - 1) / 2) * height)
            canvas.textIfFree(line, at: point, .small, ink, anchor: .middle, key: index == 0 ? "t" : "u")
        }
    }

    /// A moving chunk keeps its id, so that the playback animates it to its destination.
    private func draw(_ move: ShardingSnapshot.Move, on arrow: MoveArrow, _ slots: [Slot]) {
        for slot in slots {
            let shard: Int = slot.isDestination ? move.to : move.from
            canvas.rect(slot.box.inset(0.5, 0.5), .dashed, scene.ink(ofShard: shard), key: "slot-\(shard)")
        }
        arrow.drawLine(on: canvas, key: "way-\(move.from)")
        func box() { arrow.drawBox(scene.ink(ofShard: move.from), on: canvas) }
        guard let segment = slots.first?.segment else { return canvas.group("move-\(move.from)", box) }
        part(for: segment, box)
    }

    private func drawCollectionMove() {
        guard let move = scene.data.collectionMove, let from = move.from,
            let arrow = MoveArrow(from: from, to: move.to, slots: (nil, nil), progress: move.progress, rows: rows)
        else { return }
        canvas.named(["databases", "moves"] + scene.names(ofShard: from) + scene.names(ofShard: move.to)) {
            canvas.group("collection-move") {
                arrow.drawLine(on: canvas, key: "way")
                arrow.drawBox(scene.ink(ofShard: from), on: canvas)
            }
        }
    }

    private func drawGoals() {
        for row in rows {
            guard let documents = wanted[row.name], documents > 0 else { continue }
            var box = row.track
            box.width *= documents / scale
            let outline = box.inset(-3, -3)
            // The outline would not be visible where it crosses a chunk of a similar colour.
            canvas.rect(Rect(centre: outline.right, 6, box.height), .solid, .card, radius: 0, key: "gap-" + row.name)
            canvas.rect(outline, .dashed, .accent, radius: 6, key: "goal-" + row.name)
        }
    }

    private func drawLimit() {
        guard let limit, let goal, let last = rows.last else { return }
        // A goal for the newest shard, such as "25 % are on north", says nothing about the others.
        let first: ShardRow = goal.label.split(separator: " ").contains(last.name[...]) ? last : rows[0]
        let left = first.track.x + first.track.width * limit / scale
        var line = Path.line(Point(left, first.box.y - 2), Point(left, last.box.maxY + 3))
        if last.isStacked {
            // The limit line skips the text line of each row.
            line = rows.filter { $0.box.y >= first.box.y }.reduce(Path()) {
                $0 + .line(Point(left, $1.track.y - 2), Point(left, $1.box.maxY + 3))
            }
        }
        let text: String = "goal: " + goal.limitText
        let middle: Double = min(
            left, canvas.pick(left, narrow: canvas.bounds.maxX - TextStyle.small.width(of: text) / 2 - 1))
        canvas.named([last.name]) {
            canvas.stroke(line, .accent, .dashed, key: "limit")
            canvas.textIfFree(
                text, at: Point(middle, last.box.maxY + 9.5), .small, .accent, anchor: .middle,
                key: "limit-text")
        }
    }
}
