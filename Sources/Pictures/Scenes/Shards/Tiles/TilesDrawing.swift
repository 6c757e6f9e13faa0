import ShardCluster
import Wording

/// Shards with their CPU, and chunks that enclose a tile for each document.
struct TilesDrawing {
    private let scene: ShardsScene
    private let tiles: Tiles
    private let layout: TileLayout
    private let canvas: Canvas

    init(scene: ShardsScene, tiles: Tiles, canvas: Canvas) {
        self.scene = scene
        self.tiles = tiles
        self.canvas = canvas
        layout = TileLayout(tiles, shardCount: scene.data.shards.count + scene.planned.count, layout: canvas.layout)
    }

    func draw() {
        canvas.ownBounds = layout.bounds
        let routes = TileRoutesDrawing(scene: scene, tiles: tiles, layout: layout, canvas: canvas).draw()
        canvas.named(["shards"]) {
            for index in scene.data.shards.indices {
                canvas.named(["answer"] + tiles.names(isLit: tiles.isLit(shard: index))) { drawShard(index) }
            }
            for (name, box) in zip(scene.planned, layout.shards.suffix(scene.planned.count)) {
                canvas.part(name, label: "\(name), not added yet", commands: scene.commands(toAdd: name)) {
                    canvas.node(box, name, "not added yet", border: .dim, fill: .dashed)
                }
            }
            for (index, group) in tiles.groups.enumerated() {
                canvas.named([scene.data.shards[group.shard].name, "tiles"] + tiles.names(isLit: group.isLit)) {
                    if tiles.blockBytes == nil { drawGroup(index, route: routes[index]) } else { drawBlocks(index) }
                }
            }
        }
        canvas.named(["keys"], TileAxisDrawing(scene: scene, tiles: tiles, layout: layout, canvas: canvas).draw)
        TileControlsDrawing(scene: scene, tiles: tiles, layout: layout, canvas: canvas).draw()
        TileWorkDrawing(scene: scene, tiles: tiles, layout: layout, canvas: canvas).draw()
    }

    private func drawShard(_ index: Int) {
        let (shard, box) = (scene.data.shards[index], layout.shards[index])
        let isOverloaded = scene.isOverloaded(shard: index)
        let commands = scene.zoneCommands(forShard: shard.name)
        canvas.part(shard.name, label: shard.name, ink: scene.ink(ofShard: index), commands: commands) {
            if tiles.isLit(shard: index), shard.hasPrimary, scene.typicalQuery == nil || !isOverloaded {
                canvas.rect(box, .tinted, .accent, radius: 9, key: "box")
            } else {
                canvas.frame(box, !shard.hasPrimary ? .down : isOverloaded ? .overloaded : .normal)
            }
            let corner = Point(box.x + 11, box.y + (box.height < 90 || canvas.isNarrow ? 14 : 19))
            canvas.text(shard.name, at: corner, .bold, maxWidth: 86, key: "title")
            if !shard.hasPrimary || shard.isDraining {
                canvas.text(
                    shard.hasPrimary ? "draining" : "no primary",
                    at: canvas.pick(corner.moved(0, 18), narrow: corner.moved(92, 0)),
                    .small, shard.hasPrimary ? .warning : .failure, maxWidth: 86)
            } else if let cpu = scene.work?.cpu[shard.name] {
                canvas.named(["cpu"]) { draw(cpu: cpu, isOverloaded: isOverloaded, after: corner, in: box) }
            } else if let zones = TileText.zones(of: shard) {
                canvas.text(
                    zones, at: canvas.pick(corner.moved(0, 18), narrow: corner.moved(92, 0)), .small, maxWidth: 86)
            }
            guard !tiles.groups.contains(where: { $0.shard == index }) else { return }
            canvas.text(
                scene.data.hasOtherDocuments ? "no \(scene.data.namespace?.collection ?? "")" : "empty",
                at: canvas.pick(box.centre.moved(47, 0), narrow: box.centre.moved(0, 10)), .small, anchor: .middle,
                maxWidth: 200, key: "empty")
        }
    }

    private func draw(cpu: Double, isOverloaded: Bool, after name: Point, in box: Rect) {
        let limit = canvas.goal(for: "cpu").map { $0.limit / 100 }
        let isStrained = cpu >= (limit ?? ShardRowsDrawing.busy) + 0.005
        let ink: Ink =
            isOverloaded ? .failure : isStrained ? .warning : cpu < 0.005 ? .dim : limit == nil ? .text : .good
        let isLarge = layout.shards.allSatisfy { $0.height >= 90 } && !canvas.isNarrow
        let meter = canvas.pick(
            Rect(name.x, name.y + (isLarge ? 56 : 32), 78, 7), narrow: Rect(box.maxX - 140, name.y - 3.5, 124, 7))
        canvas.group("cpu") {
            let place = canvas.pick(name.moved(0, isLarge ? 23.5 : 19), narrow: name.moved(98, 0))
            let style: TextStyle = canvas.pick(isLarge ? .big : .medium, narrow: .bold)
            let text = scene.cpuText(cpu, on: canvas) + canvas.pick("", narrow: " CPU")
            let figure = canvas.text(text, at: place, style, ink, maxWidth: 92, key: "figure")
            if !canvas.isNarrow {
                canvas.text("CPU", at: isLarge ? name.moved(0, 46) : figure.right.moved(3, 2), .small, maxWidth: 40)
            }
            canvas.rect(meter, .solid, .rule, radius: 3.5, key: "track")
            canvas.rect(Rect(meter.x, meter.y, meter.width * cpu, meter.height), .solid, ink, radius: 3.5, key: "bar")
            guard let limit, (0...1).contains(limit) else { return }
            let tick = meter.left.moved(meter.width * limit, 0)
            canvas.stroke(.line(tick.moved(0, -7), tick.moved(0, 7)), .text, key: "limit")
        }
    }

    private func drawGroup(_ index: Int, route: [String]) {
        let (group, box) = (tiles.groups[index], layout.groups[index])
        guard let segment = group.segment else { return canvas.group("tiles") { drawTiles(ofGroup: index, route: []) } }
        let moves = scene.moves(of: segment)
        let name = "Chunk " + group.keys
        let label = "\(name) on \(scene.data.shards[group.shard].name), \(counted(group.tiles.count, "document"))"
        canvas.named(["chunks"] + (segment.move == nil ? [] : ["moves"])) {
            canvas.part(
                ShardKeyText.id(of: segment), name: name, label: label, commands: scene.commands(for: segment),
                drops: moves
            ) {
                canvas.rect(
                    box, segment.move == nil ? .outline : .dashed, scene.ink(ofShard: group.shard), radius: 7, key: "r")
                let (full, room) = ("chunk: " + group.keys, box.width - 10)
                let heading = canvas.text(
                    TextStyle.small.width(of: full) + 20 <= room ? full : group.keys,
                    at: Point(box.x + 7, box.y + 10.5),
                    .small,
                    maxWidth: room, key: "t")
                if canvas.options.isInteractive, moves.values.contains(where: canvas.options.offers),
                    heading.maxX < box.maxX - 22
                {
                    drawGrip(at: Point(box.maxX - 19, box.y + 10.5))
                }
                drawTiles(ofGroup: index, route: route)
            }
        }
    }

    /// The block that is being copied is only an outline.
    private func drawBlocks(_ index: Int) {
        let (group, box) = (tiles.groups[index], layout.groups[index])
        guard let segment = group.segment else { return }
        let ink = scene.ink(ofShard: group.shard)
        let name = "Chunk " + group.keys
        let label = "\(name) on \(scene.data.shards[group.shard].name), \(counted(group.blocks, "tile"))"
        let moves = scene.moves(of: segment)
        canvas.named(["chunks"]) {
            canvas.part(group.id, name: name, label: label, commands: scene.commands(for: segment), drops: moves) {
                canvas.rect(box, .outline, ink, radius: 7, key: "r")
                let width = TextStyle.small.width(of: group.keys)
                if width + 10 <= box.width {
                    canvas.text(group.keys, at: Point(box.x + 7, box.y + 10.5), .small, maxWidth: width, key: "t")
                }
                if canvas.options.isInteractive, moves.values.contains(where: canvas.options.offers),
                    width + 30 <= box.width
                {
                    drawGrip(at: Point(box.maxX - 19, box.y + 10.5))
                }
                for block in 0..<group.blocks {
                    let isMoving = block == 0 && group.move != nil
                    canvas.rect(layout.tile(block, ofGroup: index), isMoving ? .dashed : .solid, ink, key: "b\(block)")
                }
            }
        }
    }

    private func drawGrip(at left: Point) {
        let lines = [-3.0, 0, 3].map { Path.line(left.moved(0, $0), left.moved(11, $0)) }
        canvas.stroke(lines.reduce(Path(), +), .dim, width: 1, key: "grip")
    }

    private func drawTiles(ofGroup group: Int, route: [String]) {
        let fill: Fill = canvas.options.isThumbnail ? .solid : layout.router == nil ? .tinted : .wash
        for (index, tile) in tiles.groups[group].tiles.enumerated() {
            let box = layout.tile(index, ofGroup: group)
            let isDuplicate = scene.options.contains(.duplicates) && tiles.isDuplicate(tile)
            let mark: Ink? = isDuplicate ? .failure : tile.mark
            let ink = mark ?? scene.ink(ofShard: tiles.groups[group].shard)
            canvas.tile(tile.id, isLit: tile.isLit, via: tile.isLit && tiles.request == .insert ? route : []) {
                canvas.rect(box, tile.isLit ? .solid : mark != nil ? .outline : fill, ink, radius: 5)
                canvas.text(
                    tile.label, at: box.centre, layout.tileStyle, tile.isLit ? ink.label : ink, anchor: .middle,
                    maxWidth: box.width - 2)
            }
        }
    }
}
