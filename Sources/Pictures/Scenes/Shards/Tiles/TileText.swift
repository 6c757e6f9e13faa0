import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The drawing with tiles as captions, as a table and as lines for a terminal.
struct TileText {
    let scene: ShardsScene
    let tiles: Tiles

    private var shards: [ShardingSnapshot.Holder] { scene.data.shards }

    /// Where the router has sent the last request, and why.
    var request: String? {
        let groups = tiles.groups.filter(\.isLit)
        guard let axis = scene.data.axis, let first = groups.first else { return nil }
        let used = shards.indices.filter(tiles.isLit).map { shards[$0].name }
        let chunks =
            tiles.groups.count == 1
            ? "the only chunk"
            : groups.count == 1 ? "the chunk \"\(first.keys)\"" : "\(groups.count) chunks"
        guard tiles.request == .query, let query = axis.query else {
            let count = groups.flatMap(\.tiles).count(where: \.isLit)
            let subject = count == 1 ? "The new document belongs" : "\(count) new documents belong"
            return "\(subject) in \(chunks), so the router sent \(count == 1 ? "it" : "them") to \(listed(used))."
        }
        let asked = (used.count == 1 ? "only " : "") + listed(used)
        let words = QueryText(query: query, pattern: axis.pattern)
        if let name = scene.typicalQuery {
            return "Every \"\(name)\" query asks \(asked)\(words.obstacle.map { ", because " + $0 } ?? "")."
        }
        guard query.spans == nil else { return "Matches can only be in \(chunks), so the router asked \(asked)." }
        return
            "The query can match in any chunk\(words.obstacle.map { ", because " + $0 } ?? ""). The router asked \(listed(used))."
    }

    /// What the zones say about the first value that the lab has marked as wrong or, failing that, as doubtful.
    var markedValue: String? {
        let marked = tiles.values.filter { $0.mark != nil }
        guard scene.options.contains(.zones), let pattern = scene.data.axis?.pattern,
            let value = marked.first(where: { $0.mark == .failure }) ?? marked.first
        else { return nil }
        guard let zone = value.zone else {
            return "No zone's range includes \(value.label), so the balancer may put it on any shard."
        }
        let range = KeyLabels(pattern: pattern).words(for: zone.range)
        let owners = listed(shards.filter { $0.zones.contains(zone.name) }.map(\.name))
        return TerminalText.cleanLine(
            "The range \"\(range)\" includes \(value.label), so the zone \(zone.name) ties it to \(owners).")
    }

    /// With blocks, what keeps the shards from sharing the work, or why the balancer has stopped.
    var balance: String? {
        guard tiles.blockBytes != nil else { return nil }
        if let move = scene.data.moves.first {
            guard scene.data.moves.count == 1 else {
                return "\(scene.data.moves.count) chunks are being copied, which slows down the shards at both ends."
            }
            let (from, to) = (shards[move.from].name, shards[move.to].name)
            return "A chunk is being copied from \(from) to \(to), which slows both down."
        }
        if scene.data.balancer == .working { return "The balancer has more chunks to move." }
        if let empty = shards.first(where: { $0.chunks == 0 }) {
            return "\(empty.name) has no chunks, so the router sends it nothing."
        }
        let overloaded = shards.indices.filter(scene.isOverloaded).map { shards[$0].name }
        if !overloaded.isEmpty { return "\(listed(overloaded)) cannot keep up with the app's inserts." }
        guard scene.data.balancer == .idle, let gap = scene.gap else { return nil }
        return
            "The balancer is idle, because the fullest shard has only \(Figure.bytes(gap.bytes)) more than the emptiest."
    }

    var distribution: String {
        if tiles.blockBytes != nil {
            return listed(shards.map { "\($0.name) holds \(Figure.bytes($0.bytes))" }) + "."
        }
        let held = shards.filter { $0.documents > 0 }
        guard held.count > 1 else { return "\(held[0].name) holds all of \(scene.data.namespace?.text ?? "")." }
        let others = held.dropFirst().map { "\($0.name) holds \($0.documents)" }
        return listed(["\(held[0].name) holds \(counted(held[0].documents, "document"))"] + others) + "."
    }

    var table: SceneTable {
        let rows = tiles.groups.map {
            [$0.segment == nil ? "not sharded" : $0.keys, shards[$0.shard].name, labels(of: $0)]
        }
        return SceneTable(
            "Documents" + (legend.map { " (\($0))" } ?? ""), columns: ["chunk", "shard", "documents"], rows: rows)
    }

    private var legend: String? {
        if let bytes = tiles.blockBytes { return "[] is " + Figure.bytes(bytes) }
        return tiles.request.map { $0 == .insert ? "* new" : "* matches the query" }
    }

    private func labels(of group: Tiles.Group) -> String {
        if group.isEmpty { return "empty" }
        let documents = group.tiles.map { "[\($0.label)\($0.isLit ? "*" : "")]" }
        return documents.joined(separator: " ") + String(repeating: "[]", count: group.blocks)
    }

    /// It begins with a space, or is empty.
    var failedMove: String {
        scene.failedMove.map { " A move from \(shards[$0.from].name) to \(shards[$0.to].name) has failed." } ?? ""
    }

    /// Explains the marks on tiles. It begins with a space, or is empty.
    var duplicates: String {
        guard scene.options.contains(.duplicates) else { return "" }
        let labels = Set(tiles.groups.flatMap(\.tiles).filter(tiles.isDuplicate).map(\.label)).sorted()
        return labels.isEmpty ? "" : " Stored more than once: \(listed(labels))."
    }

    func lines(on surface: Surface) -> [String] {
        let width = tiles.groups.map { TextWidth.of($0.keys) }.max() ?? 0
        var lines: [String] = []
        for index in shards.indices {
            lines.append(heading(ofShard: index, on: surface))
            let groups = tiles.groups.filter { $0.shard == index }
            if groups.isEmpty {
                lines.append("  nothing of " + TerminalText.cleanLine(scene.data.namespace?.text ?? ""))
            }
            for group in groups {
                let padding = String(repeating: " ", count: width - TextWidth.of(group.keys))
                let start = group.segment == nil ? "  " : "  chunk \(group.keys): \(padding)"
                let indent = String(repeating: " ", count: min(TextWidth.of(start), surface.width / 3))
                lines += TextWrapping.wrap(labels(of: group), width: surface.width, first: start, rest: indent)
            }
        }
        return lines + scene.planned.map { TerminalText.cleanLine($0) + "  not added yet" }
            + (legend.map { [$0] } ?? [])
    }

    private func heading(ofShard index: Int, on surface: Surface) -> String {
        let shard = shards[index]
        var parts = [surface.paint(TerminalText.cleanLine(shard.name), .bold)]
        if let cpu = scene.work?.cpu[shard.name] {
            let (full, empty) = surface.glyphs == .unicode ? ("\u{2588}", "\u{2591}") : ("#", ".")
            if !surface.isPlain { parts.append((0..<20).map { Double($0) + 0.5 <= 20 * cpu ? full : empty }.joined()) }
            parts.append(Figure.percent(cpu) + " CPU")
        }
        if scene.isOverloaded(shard: index) { parts.append(surface.paint("overloaded", .red)) }
        if !shard.hasPrimary || shard.isDraining { parts.append(shard.hasPrimary ? "draining" : "no primary") }
        if let zones = Self.zones(of: shard) { parts.append(zones) }
        if let work = refusal(onShard: index) ?? copying(onShard: index) { parts.append(work) }
        if tiles.request == .query, tiles.isLit(shard: index) { parts.append("asked") }
        return parts.joined(separator: "  ")
    }

    func refusal(onShard index: Int) -> String? { scene.failedMove?.to == index ? "could not take the chunk" : nil }

    /// What a migration costs a shard at either end of it. The CPU is an average, so it stays high for a moment.
    func copying(onShard index: Int) -> String? {
        func involves(_ move: ShardingSnapshot.Move) -> Bool { move.from == index || move.to == index }
        guard scene.isLoaded else { return nil }
        if scene.data.moves.contains(where: involves) {
            return "copying: inserts take \(Figure.percent(ServiceModel.migrationSlowdown - 1)) longer"
        }
        guard scene.data.hasJustMoved, let move = scene.data.lastMove, involves(move) else { return nil }
        return "was copying until a moment ago"
    }

    static func zones(of shard: ShardingSnapshot.Holder) -> String? {
        shard.zones.isEmpty ? nil : TerminalText.cleanLine("zone " + shard.zones.joined(separator: ", "))
    }
}
