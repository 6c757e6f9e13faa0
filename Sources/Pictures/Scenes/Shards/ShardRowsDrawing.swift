import LabViews
import ShardCluster
import Wording

/// The frame of each shard, with its name and state on the left and its documents on the right.
struct ShardRowsDrawing {
    let scene: ShardsScene
    let rows: [ShardRow]
    let canvas: Canvas

    /// From this utilisation on, a shard is called busy.
    static let busy = 0.9

    func draw() {
        for row in rows {
            switch row.content {
            case .shard(let index): drawShard(index, in: row)
            case .others(let indexes): drawOthers(indexes, in: row)
            case .starting: drawFuture(row, "starting")
            case .planned: drawFuture(row, "not added yet")
            case .goal: drawFuture(row, "the goal")
            }
        }
    }

    private func drawShard(_ index: Int, in row: ShardRow) {
        let shard = scene.data.shards[index]
        let size = Figure.bytes(shard.bytes)
        let state = state(of: index)
        let label = [shard.name, counted(shard.documents, "document"), size, state?.word].compactMap { $0 }
        canvas.part(
            shard.name, label: label.joined(separator: ", "), ink: scene.ink(ofShard: index),
            commands: scene.commands(forShard: shard.name)
        ) {
            if shard.hasPrimary, isAsked(row) {
                canvas.rect(row.box, .tinted, .accent, radius: min(9, row.box.height / 3), key: "box")
            } else {
                canvas.frame(row.box, shard.hasPrimary ? .normal : .down)
            }
            let usual = shard.zones.isEmpty ? size : "zone " + shard.zones.joined(separator: ", ")
            drawName(row, state?.word ?? usual, state?.ink ?? .dim)
            drawCount(row, state: state)
        }
    }

    private func state(of index: Int) -> (word: String, ink: Ink)? {
        let shard = scene.data.shards[index]
        if !shard.hasPrimary { return ("no primary", .failure) }
        if shard.isDraining { return ("draining", .warning) }
        if scene.data.axis?.query?.shards.contains(index) == true { return ("queried", .accent) }
        guard let share = scene.utilisation[shard.name], share >= Self.busy else { return nil }
        return ("\(Figure.percent(min(share, 1))) busy", .warning)
    }

    private func isAsked(_ row: ShardRow) -> Bool {
        scene.data.axis?.query?.shards.contains(where: row.shards.contains) == true
    }

    private func drawOthers(_ indexes: [Int], in row: ShardRow) {
        let down = indexes.count { !scene.data.shards[$0].hasPrimary }
        let commands = [SceneCommand("List all shards", "cluster.shards()")]
        let label = "\(row.name) shards" + (down > 0 ? ", \(down) without a primary" : "")
        canvas.part("other-shards", label: label, commands: commands) {
            canvas.frame(row.box, down > 0 ? .down : .normal)
            drawName(row, "", .dim)
            drawCount(row, state: down > 0 ? ("\(down) down", .failure) : nil)
        }
    }

    private func drawFuture(_ row: ShardRow, _ word: String) {
        let commands = row.content == .starting ? [scene.waitCommand] : scene.commands(toAdd: row.name)
        canvas.part(row.name, label: "\(row.name), \(word)", commands: commands) {
            let ink: Ink = row.content == .goal ? .accent : .dim
            if row.content == .goal {
                canvas.rect(row.box, .dashed, .accent, radius: min(9, row.box.height / 3), key: "box")
            } else {
                canvas.frame(row.box, row.content == .starting ? .starting : .planned)
            }
            canvas.text(row.name, at: row.box.left.moved(14, 0), .bold, ink, maxWidth: 84, key: "title")
            canvas.text(word, at: row.box.right.moved(-12, 0), .small, ink, anchor: .end, maxWidth: 110)
        }
    }

    private func drawName(_ row: ShardRow, _ detail: String, _ ink: Ink) {
        canvas.labels(row.name, row.isTall ? detail : "", at: row.box.left.moved(14, 0), detailInk: ink, maxWidth: 84)
    }

    /// A flat row has no second line, so its state takes the place of its documents.
    private func drawCount(_ row: ShardRow, state: (word: String, ink: Ink)?) {
        let point = row.box.right.moved(-11, 0)
        let documents = Self.count(row.shards.reduce(0) { $0 + scene.data.shards[$1].documents })
        guard row.isTall else {
            canvas.text(state?.word ?? documents, at: point, .small, state?.ink, anchor: .end, maxWidth: 73, key: "n")
            return
        }
        let new = scene.data.axis?.inserted.map { inserted in row.shards.reduce(0) { $0 + inserted[$1] } } ?? 0
        canvas.text(documents, at: point.moved(0, -8), .body, anchor: .end, maxWidth: 73, key: "n")
        canvas.text(
            new > 0 ? "+\(Self.count(new)) new" : "documents", at: point.moved(0, 8.5), .small,
            new > 0 ? .accent : .dim,
            anchor: .end, maxWidth: 80, key: "unit")
    }

    /// Exact below 10,000, where tasks compare exact numbers.
    static func count(_ number: Int) -> String {
        number < 10_000 ? Figure.grouped(Double(number)) : Figure.count(number)
    }
}
