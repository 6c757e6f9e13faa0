import CloudPlatform
import ShardCluster
import Wording

/// The row below a drawing with blocks: the balancer's switch, a button that adds a shard, and the size of a block.
struct TileControlsDrawing {
    let scene: ShardsScene
    let tiles: Tiles
    let layout: TileLayout
    let canvas: Canvas

    func draw() {
        guard let row = layout.controls, let bytes = tiles.blockBytes else { return }
        drawBalancer(in: Rect(row.x, row.y, canvas.pick(196, narrow: 204), row.height))
        let left = canvas.pick(layout.shards[0].x, narrow: layout.app.x)
        drawNewShard(in: Rect(left, row.y, canvas.pick(330, narrow: layout.app.width), row.height))
        let legend = canvas.pick(Point(row.maxX - 110, row.centre.y), narrow: layout.app.bottom.moved(-36, 14))
        canvas.named(["tiles"]) {
            canvas.rect(Rect(centre: legend, 14, 16), .solid, .dim)
            canvas.text("= " + Figure.bytes(bytes), at: legend.moved(12, 0), .small, maxWidth: 80)
        }
    }

    private func drawBalancer(in box: Rect) {
        let isOff = scene.data.balancer == .off
        let (state, ink): (String, Ink) =
            switch scene.data.balancer {
            case .off, .offForCollection: ("off", .dim)
            case .idle: ("on", .good)
            case .working: ("working", .accent)
            }
        let gap = scene.gap.map { "gap \(Figure.bytes($0.bytes)), limit \(Figure.bytes($0.limitBytes))" }
        // One click starts it, but only its menu stops it.
        let commands = isOff ? Array(scene.balancerCommands.prefix(1)) : scene.balancerCommands
        canvas.named(["gap"]) {
            canvas.part(
                "balancer", label: "Balancer, \(state)", commands: commands, style: isOff ? "part direct" : "part"
            ) {
                canvas.rect(box, isOff ? .outline : .wash, isOff ? .accent : ink, radius: 13, key: "box")
                canvas.labels(
                    "Balancer: " + state, isOff ? "" : gap ?? "", at: box.centre, detailInk: .text, anchor: .middle,
                    maxWidth: box.width - 4)
            }
        }
    }

    private func drawNewShard(in box: Rect) {
        let taken = Set(scene.data.shards.map(\.name))
        guard
            let name = (taken.count + 1...2 * taken.count + 1).map(ShardNames.name).first(where: { !taken.contains($0) }
            )
        else { return }
        let commands = scene.commands(toAdd: name)
        canvas.named(["new-shard"]) {
            guard commands.contains(where: canvas.options.offers) || !canvas.options.hasMenus else { return }
            canvas.part("new-shard", label: "Add a shard", commands: commands, style: "part direct") {
                canvas.node(box, "+ Add a shard", border: .accent, fill: .dashed)
            }
        }
    }
}
