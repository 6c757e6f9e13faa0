import CloudPlatform
package import LabViews
import ShardCluster
import Wording

extension ShardsScene {
    package var caption: String {
        if let failure = apps?.trouble { return failure }
        if let hosts { return hosts.trouble ?? apps?.summary ?? hosts.state }
        guard !data.shards.isEmpty else {
            return atlas == nil
                ? "There is no cluster yet." : "Atlas is creating the cluster, which takes a few minutes."
        }
        let marks = tileText.map { $0.failedMove + $0.duplicates } ?? ""
        if let marked = tileText?.markedValue { return marked }
        if let news = trouble ?? request ?? work?.overload { return news + marks }
        let state =
            tileText?.balance ?? workload ?? movement ?? busiestShard ?? zoneSummary ?? tileText?.distribution ?? rest
        return state + marks
    }

    package var captionIsFailure: Bool {
        if tileText?.markedValue != nil { return true }
        if probe?.lastError != nil || apps?.trouble != nil { return true }
        guard hosts == nil, !data.shards.isEmpty, trouble == nil else { return false }
        if tiles?.blockBytes != nil { return data.shards.indices.contains(where: isOverloaded) }
        return work?.overload != nil && (request == nil || typicalQuery != nil)
    }

    private var tileText: TileText? { tiles.map { TileText(scene: self, tiles: $0) } }

    package func textDrawing(on surface: Surface) -> [String]? { tileText?.lines(on: surface) }

    private var workload: String? {
        guard options.contains(.batchTime), tiles == nil, let load, load.isRunning else { return nil }
        let shards = counted(data.shards.count { $0.chunks > 0 }, "shard")
        let start = "\(counted(load.clients, "client")) \(load.clients == 1 ? "writes" : "write") to \(shards)"
        if data.balancer == .working { return start + ", while the balancer is still moving chunks." }
        return start + (atlas?.pending.first.map { ", while Atlas is still starting \($0)." } ?? ".")
    }

    private var busiestShard: String? {
        guard tiles != nil, options.contains(.cpu), let work else { return nil }
        let highest = Figure.percent(work.busiest)
        let names = work.cpu.filter { Figure.percent($0.value) == highest }.keys.sorted()
        return "\(listed(names)) \(names.count == 1 ? "is" : "are") the busiest, at \(highest) CPU."
    }

    private var zoneSummary: String? {
        guard options.contains(.zones), let ranges = data.axis?.zones else { return nil }
        let names = Set(data.shards.flatMap(\.zones)).sorted()
        guard !names.isEmpty else { return "There are no zones, so the balancer may put any chunk on any shard." }
        guard names.count <= 2 else { return "There are \(names.count) zones." }
        let sentences = names.map { name -> String in
            let count = ranges.count { $0.name == name }
            guard count > 0 else { return "The zone \(name) has no range." }
            let shards = data.shards.filter { $0.zones.contains(name) }.map(\.name)
            return "The zone \(name) ties \(counted(count, "range")) to \(listed(shards))."
        }
        return sentences.joined(separator: " ")
    }

    private var trouble: String? {
        if !data.hasRouter { return "No router is running, so the app cannot reach any shard." }
        let down = data.shards.filter { !$0.hasPrimary }.map(\.name)
        guard let first = down.first else {
            if let error = probe?.lastError {
                return TerminalText.cleanLine("A request of the app has failed: " + error)
            }
            return load?.isFailing == true ? "The app's batches are failing. load.errors() shows why." : nil
        }
        return down.count == 1
            ? "\(first) has no primary, so writes to its chunks wait or fail."
            : "\(down.count) shards have no primary, so writes to their chunks wait or fail."
    }

    /// Describes the shell's latest insert or query.
    var request: String? {
        if let code = data.axis?.insertError {
            return code == 11000
                ? "A shard refused the new document, because a unique index there already has its key."
                : "The insert failed with error \(code)."
        }
        if let tileText { return tileText.request }
        var sentences: [String] = []
        if let inserted = data.axis?.inserted, let hottest {
            let (total, shards) = (inserted.reduce(0, +), inserted.count { $0 > 0 })
            let documents = "\(ShardRowsDrawing.count(total)) new documents"
            let subject = total == 1 ? "The new document" : shards == 1 ? "All " + documents : documents
            let owner = hottest.name + (data.axis?.segments.count == 1 ? ", which has the only chunk" : "")
            if shards > 1, hotShard != nil {
                sentences.append("\(ShardRowsDrawing.count(inserted.max() ?? 0)) of the \(documents) went to \(owner).")
            } else {
                sentences.append("\(subject) went to \(shards == 1 ? owner : "\(shards) shards").")
            }
        }
        if let asked = data.axis?.query?.shards, let first = asked.first {
            let all: String = asked.count == 2 ? "both" : "all \(asked.count)"
            let several: String = asked.count == data.shards.count ? all : "\(asked.count)"
            let shards = asked.count == 1 ? "only \(data.shards[first].name)" : "\(several) shards"
            if let typicalQuery { return "Every \"\(typicalQuery)\" query asks \(shards)." }
            sentences.append(
                queryOnlyLooksTargeted
                    ? "The query is not targeted: it asked \(shards) because no other has chunks."
                    : "The query asked \(shards).")
        }
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    var collectionMove: String? {
        data.collectionMove.map {
            "\($0.namespace.text) is being copied to \(data.shards[$0.to].name), as an unsharded collection."
        }
    }

    private var movement: String? {
        if let collectionMove { return collectionMove }
        if let change = data.resharding {
            return "The collection is being copied with the key \(ShardKeyText.document(change.key))."
        }
        if data.moves.count > 1 { return "\(data.moves.count) chunks are moving between different pairs of shards." }
        if let move = data.moves.first { return sentence(for: move) }
        if data.hasJustMoved, tiles == nil, let move = data.lastMove, move.error == nil {
            return "A chunk has just moved from \(data.shards[move.from].name) to \(data.shards[move.to].name)."
        }
        if let name = atlas?.pending.first { return "Atlas is starting the servers of \(name)." }
        if isWindowClosed { return "The balancer has chunks to move, but its window is closed." }
        if let name = stalledShard.map({ data.shards[$0].name }) {
            guard data.balancer == .working else { return "\(name) is draining, but nothing is moving." }
            return "Draining \(name) has stalled: only jumbo chunks are left, and the balancer skips them."
        }
        return data.balancer == .working ? "The balancer has chunks to move, and starts in its next round." : nil
    }

    private var rest: String {
        guard let name = data.namespace?.text else {
            return "The cluster has \(counted(data.shards.count, "shard")) and no sharded collection."
        }
        let owners = data.shards.filter { data.axis == nil ? $0.documents > 0 : $0.chunks > 0 }
        guard let first = owners.first else { return "\(name) is not sharded yet, so one shard would get all of it." }
        if data.axis == nil { return "\(name) is not sharded, so \(first.name) holds all of it." }
        for shard in data.shards where shard.isDraining && shard.chunks == 0 {
            if let rest = otherData[shard.name] { return "\(shard.name) has no chunks of \(name), but \(rest.clause)." }
        }
        if owners.count == 1 { return "All keys of \(name) belong to \(first.name), so it gets every insert." }
        if gap != nil, data.balancer == .idle, data.lastMove?.reason == .chunksImbalance {
            return "The balancer has spread the chunks over \(owners.count) shards, and has stopped."
        }
        if let hottest, hottest.share == 1, arrivals?.max() ?? 0 >= Self.minHotDocuments, Set(sampledOwners).count <= 1
        {
            return "All new keys belong to \(hottest.name), so it gets every insert."
        }
        return isLoaded
            ? "The router sends each new document to the shard that owns its key."
            : "The keys of \(name) are divided between \(owners.count) shards."
    }

    func sentence(for move: ShardingSnapshot.Move) -> String {
        let (from, to) = (data.shards[move.from], data.shards[move.to])
        let start = "A chunk moves to \(to.name)"
        switch move.reason {
        // A playback keeps this sentence during the next moves, which may come from other shards.
        case .chunksImbalance where tiles?.blockBytes != nil:
            return "The balancer is filling \(to.name). Each move slows down the shards at both ends."
        case .chunksImbalance where from.bytes > to.bytes:
            return "\(start), because \(from.name) holds \(Figure.bytes(from.bytes - to.bytes)) more."
        case .zoneViolation: return "\(start), because \(from.name) is not in the chunk's zone."
        case .draining: return "\(start), because \(from.name) is being removed."
        case .chunksImbalance, nil: return "A chunk moves from \(from.name) to \(to.name)."
        }
    }

    package var headlines: [Headline] {
        if let hosts { return apps?.headlines ?? hosts.headlines }
        var headlines = apps?.headlines ?? []
        if let failed = load?.failedBatches, failed > 0 {
            headlines.append(Headline(Figure.count(Int(failed)), "Failed batches", isFailure: true))
        }
        if data.axis?.inserted != nil, let hottest {
            let label = "New documents on \(hottest.name)"
            headlines.append(Headline(Figure.percent(hottest.share), label, measure: "inserts"))
        }
        headlines += askedByQuery.map {
            Headline("\($0.count) of \(data.shards.count)", "Shards asked by \($0.query)", isFailure: $0.count > 1)
        }
        if askedByQuery.isEmpty, let asked = data.axis?.query?.shards.count {
            headlines.append(
                queryOnlyLooksTargeted
                    ? Headline("All", "Chunks searched", measure: "asked")
                    : Headline("\(asked) of \(data.shards.count)", "Shards asked", measure: "asked"))
        }
        if headlines.isEmpty, data.documents > 0, let name = data.namespace?.collection {
            headlines.append(
                Headline(
                    ShardRowsDrawing.count(data.documents), "Documents in \(name)", measure: "total", isDrawn: false))
        }
        return headlines
    }

    package var level: Level? {
        guard hosts == nil else { return apps?.level }
        if options.contains(.share) {
            let share = Double(data.shards.map(\.documents).min() ?? 0) / Double(max(data.documents, 1))
            return Level("Share of the emptiest shard", 100 * share, unit: "%", measure: "share")
        }
        if let work, !options.contains(.batchTime) { return work.level }
        guard let load else {
            if let apps { return apps.level }
            if let documentsToDrain { return Level("All documents left to drain", Double(documentsToDrain)) }
            if options.contains(.zones) || options.contains(.allQueries) { return nil }
            guard data.documents > 0, let name = data.namespace?.collection else { return nil }
            return Level("Documents of \(name) on the fullest shard", maxDocuments, measure: "documents")
        }
        if load.clients > 1, !options.contains(.batchTime) {
            return load.documentsPerSecond.map {
                Level("Documents per second", $0, isFailing: load.isFailing, measure: "throughput")
            }
        }
        return load.lastBatchSeconds.map {
            Level("Batch latency", $0, unit: "s", isFailing: load.isFailing, measure: "batchTime")
        }
    }

    package var tables: [SceneTable] {
        (hosts.map { [$0.table(marksShardServers: apps != nil)] } ?? shardTables) + (apps.map { [$0.table] } ?? [])
    }

    private var shardTables: [SceneTable] {
        let future = (atlas?.pending ?? []).map { ($0, "starting") } + planned.map { ($0, "not added yet") }
        let rows = data.shards.indices.map(tableRow) + future.map { [$0.0, $0.1, "0", "0", "0 B", "0"] }
        let title = data.namespace.map { "Shards of \($0.text)" } ?? "Shards"
        let shards = SceneTable(title, columns: ["shard", "state", "chunks", "documents", "size", "new"], rows: rows)
        if let tileText { return [shards, tileText.table] + (gap.map { [$0.table] } ?? []) }
        guard let axis = data.axis else { return [shards] }
        var tables: [SceneTable] = [shards] + (gap.map { [$0.table] } ?? [])
        if let query = axis.query {
            let words = QueryText(query: query, pattern: axis.pattern)
            let keys: String =
                query.spans != nil
                ? "only those that can match" : "all" + (words.obstacle.map { ", because " + $0 } ?? "")
            tables.append(
                SceneTable("Last query", columns: ["filter", "keys searched"], rows: [[words.filter, keys]]))
        }
        guard !axis.isSample else { return tables }
        let chunks = axis.segments.map { segment -> [String] in
            let destination = data.moves.first { $0.number == segment.move }.map { data.shards[$0.to].name }
            let note = destination.map { ", moving to \($0)" } ?? (segment.isJumbo ? ", jumbo" : "")
            return [
                ShardKeyText.interval(segment.range), data.shards[segment.shard].name + note, "\(segment.documents)",
            ]
        }
        let heading: String = axis.pattern.isHashed ? "Chunks of " + ShardKeyText.document(axis.key) : "Chunks"
        return tables + [SceneTable(heading, columns: ["keys", "shard", "documents"], rows: chunks)]
    }

    private func tableRow(_ index: Int) -> [String] {
        let shard = data.shards[index]
        var states = [!shard.hasPrimary ? "no primary" : shard.isDraining ? "draining" : "up"]
        if index == hotShard { states.append("hot") }
        if data.axis?.query?.shards.contains(index) == true { states.append("queried") }
        if let share = utilisation[shard.name] { states.append("\(Figure.percent(min(share, 1))) busy") }
        if let rest = otherData[shard.name] { states.append(rest.label) }
        states += shard.zones.map { "zone " + $0 }
        return [
            shard.name, states.joined(separator: ", "), "\(shard.chunks)", "\(shard.documents)",
            Figure.bytes(shard.bytes), "\(arrivals?[index] ?? 0)",
        ]
    }
}
