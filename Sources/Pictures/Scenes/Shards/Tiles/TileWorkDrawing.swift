import ShardCluster
import Wording

/// What happens at a shard: a block is being copied, a query asks several shards, or a chunk is refused.
struct TileWorkDrawing {
    let scene: ShardsScene
    let tiles: Tiles
    let layout: TileLayout
    let canvas: Canvas

    func draw() {
        canvas.named(["moves"]) {
            for move in scene.data.moves { draw(move) }
        }
        let text = TileText(scene: scene, tiles: tiles)
        if let move = scene.failedMove { drawFailure(of: move) }
        for index in scene.data.shards.indices {
            if let refusal = text.refusal(onShard: index) {
                drawTag(refusal, .failure, onShard: index)
            } else if let copying = text.copying(onShard: index) {
                canvas.named(["moves"]) { drawTag(copying, .warning, onShard: index) }
            } else if let answer = answer(ofShard: index) {
                canvas.named(["query", "queried"]) { drawTag(answer, .accent, onShard: index) }
            }
        }
    }

    /// Nil unless the router had to ask several shards, because any chunk could match.
    private func answer(ofShard index: Int) -> String? {
        guard tiles.request == .query, let query = scene.data.axis?.query, query.spans == nil, query.shards.count > 1,
            query.shards.contains(index)
        else { return nil }
        let found = tiles.groups.filter { $0.shard == index }.flatMap(\.tiles).count(where: \.isLit)
        return "asked, found " + (found == 0 ? "nothing" : "\(found)")
    }

    private func draw(_ move: ShardingSnapshot.Move) {
        guard let group = tiles.groups.firstIndex(where: { $0.move == move.number }) else { return }
        let source = layout.tile(0, ofGroup: group)
        let end = layout.landing(on: move.to, of: tiles)
        let block = Rect(centre: source.centre.toward(end, share: 0.15 + 0.7 * move.progress), 22, source.height + 4)
        canvas.group("move-\(move.number)") {
            canvas.stroke(.line(source.centre, end), .card, width: 5, key: "ground")
            canvas.arrow(source.centre, end, .text, .dashed, key: "line")
            canvas.rect(block.inset(-2, -2), .solid, .card, radius: 6, key: "edge")
            canvas.rect(block, .solid, .warning, key: "block")
        }
    }

    /// An arrow that ends at a cross, right of the tiles.
    private func drawFailure(of move: ShardingSnapshot.Move) {
        let (source, end) = (layout.shards[move.from], layout.shards[move.to].right.moved(-9, 0))
        let start = Point(end.x, move.from < move.to ? source.maxY : source.y)
        canvas.arrow(start, end.toward(start, distance: 10), .failure, .dashed)
        canvas.failureMark(at: end)
    }

    /// On the lower edge of the shard.
    private func drawTag(_ text: String, _ ink: Ink, onShard index: Int) {
        let (shard, width) = (layout.shards[index], TextStyle.small.width(of: text) + 12)
        let box = Rect(shard.maxX - width - 14, shard.maxY - 8, width, 16)
        guard canvas.isFree(box.inset(4, 1)) else { return }
        canvas.group("work-" + scene.data.shards[index].name) {
            canvas.rect(box, .solid, ink, radius: 8, key: "box")
            canvas.text(text, at: box.centre, .small, .card, anchor: .middle, maxWidth: width, key: "text")
        }
    }
}
