import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The frame of each shard, with its name and state on the left and its documents on the right.
struct ShardRowsDrawing {
    let scene: ShardsScene
    let rows: [ShardRow]
    let canvas: Canvas

    private typealias Tag = (word: String, ink: Ink)

    /// From this utilisation on, a shard is called busy.
    static let busy = 0.9

    /// The maximum widths of texts.
    private enum Width {
        static let name = 84.0
        static let narrowName = 70.0
        /// The state or size that follows the name in a heading.
        static let detail = 82.0
        static let count = 88.0
        /// The state or tags in place of the count.
        static let state = 76.0
        /// The note in the row of a shard that does not exist yet.
        static let note = 110.0
    }

    /// The measures of a tag's pill.
    private enum Pill {
        static let height = 15.0
        static let gap = 3.0
        /// The distance from the row's right edge.
        static func inset(in row: ShardRow) -> Double { row.isStacked ? 4 : 14 }
        /// The padding of both sides together.
        static func padding(in row: ShardRow) -> Double { row.isStacked ? 6 : 12 }
        static func top(in row: ShardRow) -> Double { row.box.y + (row.isStacked ? 2.5 : -9.5) }
    }

    /// The measures of the label for unsharded data.
    private enum OtherData {
        static let maxHeight = 24.0
        static let padding = 5.0
        /// The part of the track's width that the text may not use.
        static let margin = 12.0
        /// The heading of a stacked row moves the label down by this much.
        static func shift(in row: ShardRow) -> Double { row.isStacked ? 8 : 0 }
        /// The part of the row's height that the box may not use.
        static func reservedHeight(in row: ShardRow) -> Double { row.isStacked ? 20 : 4 }
    }

    /// The distance from a row's top or bottom edge to the middle of its heading or footnote.
    private static let lineInset = 10.0
    /// The gaps in a heading: at its ends, after the name, and before the count.
    private static let headingGaps = (edge: 1.0, name: 3.0, count: 5.0)
    /// The offsets of a tall row's count and its unit from the row's middle.
    private static let countOffsets = (number: -7.2, unit: 8.0)
    private static let noteInset = 12.0
    private var nameInset: Double { canvas.pick(14, narrow: 7) }
    private var countInset: Double { canvas.pick(11, narrow: 6) }
    private func cornerRadius(of row: ShardRow) -> Double { min(9, row.box.height / 3) }

    private var missesLatencyGoal: Bool? {
        canvas.goal(for: "batchTime").map { (scene.load?.lastBatchSeconds ?? 0) > $0.limit }
    }

    func draw() {
        for row in rows {
            switch row.content {
            case .shard(let index):
                let zones: [String] = scene.data.shards[index].zones.isEmpty ? [] : ["zones"]
                canvas.named(scene.names(ofShard: index) + zones) { drawShard(index, in: row) }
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
        let tags: [Tag] = tags(of: row)
        let held = counted(shard.documents, "document") + (countedCollection.map { " " + $0 } ?? "")
        let facts: [String?] = [shard.name, held, size, state?.word]
        let label: [String] = facts.compactMap { $0 } + tags.map(\.word)
        canvas.part(
            shard.name, label: label.joined(separator: ", "), ink: scene.ink(ofShard: index),
            commands: scene.commands(forShard: shard.name)
        ) {
            let isSlow =
                [.warning, .failure].contains(state?.ink) && (missesLatencyGoal == true || canvas.misses("cpu"))
            if shard.hasPrimary, isSlow || scene.isQueried(row) {
                canvas.rect(
                    row.box, .tinted, isSlow ? state?.ink ?? .warning : .accent, radius: cornerRadius(of: row),
                    key: "box")
            } else {
                canvas.frame(row.box, shard.hasPrimary ? .normal : .down)
            }
            let amount = showsNewBesideChunks(row) ? documents(in: row) + " docs" : size
            let showsZones = !shard.zones.isEmpty && (shard.documents == 0 || scene.data.axis?.zones.isEmpty == false)
            let usual = showsZones ? "zone " + shard.zones.joined(separator: ", ") : amount
            if row.isStacked {
                let isHidden = !row.hasFootnote && shard.documents + shard.chunks > 0
                let rest: String? = isHidden ? scene.otherData[shard.name]?.shortLabel : nil
                drawHeading(row, state: state, usual: rest ?? usual)
            } else {
                drawName(row, state?.word ?? usual, state?.ink ?? .dim)
                drawCount(row, state: state)
                if row.isTall { draw(tags, above: row) }
            }
            drawOtherData(of: shard, in: row)
        }
    }

    private func drawOtherData(of shard: ShardingSnapshot.Holder, in row: ShardRow) {
        guard let rest = scene.otherData[shard.name], row.hasFootnote || shard.documents + shard.chunks == 0 else {
            return
        }
        let isAlone = shard.documents + shard.chunks == 0
        let middle = row.box.centre.y + OtherData.shift(in: row)
        let height = min(OtherData.maxHeight, row.box.height - OtherData.reservedHeight(in: row))
        let centre = Point(row.track.x, isAlone ? middle : row.box.maxY - Self.lineInset)
        let width = min(TextStyle.small.width(of: rest.label), row.track.width - OtherData.margin)
        let ink: Ink = shard.isDraining ? .warning : .text
        canvas.named(["databases"]) {
            // Below chunks, a box would run into the row's border.
            if isAlone {
                let box = Rect(
                    centre: centre.moved(width / 2 + OtherData.padding, 0), width + 2 * OtherData.padding, height)
                canvas.rect(
                    box, shard.isDraining ? .tinted : .outline, shard.isDraining ? ink : .rule, key: "unsharded-box")
            }
            canvas.text(
                rest.label, at: centre.moved(OtherData.padding, 0), .small, ink, maxWidth: width, key: "unsharded")
        }
    }

    private func state(of index: Int) -> Tag? {
        let shard = scene.data.shards[index]
        if !shard.hasPrimary { return ("no primary", .failure) }
        if shard.isDraining { return ("draining", .warning) }
        if let cpu = scene.work?.cpu[shard.name] {
            if cpu >= 0.995 { return ("100 % CPU", .failure) }
            return (
                "\(scene.cpuText(cpu, on: canvas)) CPU",
                cpu >= Self.busy || canvas.exceeds("cpu", 100 * cpu) ? .warning : .dim
            )
        }
        guard let share = scene.utilisation[shard.name], share >= Self.busy || scene.options.contains(.batchTime) else {
            return nil
        }
        let isStrained = share >= Self.busy && missesLatencyGoal != false
        return ("\(Figure.percent(min(share, 1))) busy", isStrained ? .warning : .dim)
    }

    /// What the last requests did to the shards of a row.
    private func tags(of row: ShardRow) -> [Tag] {
        var tags: [Tag] = []
        if scene.hotShard.map(row.shards.contains) == true {
            tags.append((row.isTall && !row.isStacked ? "hot shard" : "hot", .warning))
        }
        if scene.isQueried(row) { tags.append(("queried", .accent)) }
        return tags
    }

    /// Pills from right to left. In the wide layout they are on the row's upper edge. Returns where they begin.
    @discardableResult
    private func draw(_ tags: [Tag], above row: ShardRow) -> Double {
        var right = row.box.maxX - Pill.inset(in: row)
        for tag in tags.reversed() {
            let width = TextStyle.small.width(of: tag.word) + Pill.padding(in: row)
            let box = Rect(right - width, Pill.top(in: row), width, Pill.height)
            canvas.rect(box, .solid, tag.ink, radius: Pill.height / 2, key: tag.word + "-tag")
            canvas.text(tag.word, at: box.centre, .small, .card, anchor: .middle, maxWidth: width, key: tag.word)
            right = box.x - Pill.gap
        }
        return right
    }

    /// Whether `RangesDrawing` writes the number of new documents, for which it needs the end of the row.
    private func showsNewBesideChunks(_ row: ShardRow) -> Bool {
        !canvas.isNarrow && scene.data.axis?.inserted != nil && row.shards.count == 1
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
                canvas.rect(row.box, .dashed, .accent, radius: cornerRadius(of: row), key: "box")
            } else {
                canvas.frame(row.box, row.content == .starting ? .starting : .planned)
            }
            canvas.text(
                row.name, at: row.box.left.moved(nameInset, 0), .bold, ink, maxWidth: Width.name, key: "title")
            canvas.text(
                word, at: row.box.right.moved(-Self.noteInset, 0), .small, ink, anchor: .end, maxWidth: Width.note)
        }
    }

    private func drawName(_ row: ShardRow, _ detail: String, _ ink: Ink) {
        let start = row.box.left.moved(nameInset, 0)
        canvas.labels(
            row.name, row.isTall ? detail : "", at: start, detailInk: ink,
            maxWidth: canvas.pick(Width.name, narrow: Width.narrowName))
    }

    /// The name, the state, and the tags or the documents in one line.
    private func drawHeading(_ row: ShardRow, state: Tag?, usual: String) {
        let track = row.track
        let y = row.box.y + Self.lineInset
        let gaps = Self.headingGaps
        let tags: [Tag] = tags(of: row)
        let end = tags.isEmpty ? track.maxX : draw(tags, above: row)
        let name = canvas.text(row.name, at: Point(track.x + gaps.edge, y), .bold, maxWidth: Width.name, key: "title")
        let new = scene.newDocumentsText(in: row)
        let detail = canvas.text(
            state?.word ?? new ?? usual, at: name.right.moved(gaps.name, 0), .small,
            state?.ink ?? (new == nil ? .dim : .text),
            maxWidth: min(Width.detail, end - name.maxX - gaps.edge), key: "detail")
        guard tags.isEmpty else { return }
        let room = track.maxX - detail.maxX - gaps.count
        let full = "\(documents(in: row)) \(countedCollection ?? "docs")"
        canvas.text(
            TextStyle.small.width(of: full) <= room ? full : documents(in: row), at: Point(track.maxX - gaps.edge, y),
            .small,
            .text, anchor: .end, maxWidth: room, key: "n")
    }

    private func documents(in row: ShardRow) -> String {
        Self.count(row.shards.reduce(0) { $0 + scene.data.shards[$1].documents })
    }

    /// The unit for a count, such as "in orders". If the shard has other collections, "0 documents" would be wrong.
    private var countedCollection: String? {
        guard scene.data.hasOtherDocuments || !scene.otherData.isEmpty else { return nil }
        return scene.data.namespace.map { "in \($0.collection)" }
    }

    /// A flat row has no second line, so its state or its tags replace its document count.
    private func drawCount(_ row: ShardRow, state: Tag?) {
        let point = row.box.right.moved(-countInset, 0)
        let new = scene.newDocumentsText(in: row)
        let tags: [Tag] = tags(of: row)
        if !row.isTall, let first = state ?? tags.first {
            let text = state?.word ?? tags.map(\.word).joined(separator: ", ")
            canvas.text(text, at: point, .small, first.ink, anchor: .end, maxWidth: Width.state, key: "n")
            return
        }
        guard !showsNewBesideChunks(row) else { return }
        guard row.isTall else {
            canvas.text(new ?? documents(in: row), at: point, .small, anchor: .end, maxWidth: Width.state, key: "n")
            return
        }
        if scene.gap != nil {
            let size = Figure.bytes(row.shards.reduce(0) { $0 + scene.data.shards[$1].bytes })
            return canvas.group("size") {
                canvas.labels(size, documents(in: row) + " docs", at: point, anchor: .end, maxWidth: Width.count)
            }
        }
        canvas.text(
            documents(in: row), at: point.moved(0, Self.countOffsets.number), .body, anchor: .end,
            maxWidth: Width.count, key: "n")
        canvas.text(
            new ?? countedCollection ?? "documents", at: point.moved(0, Self.countOffsets.unit), .small, anchor: .end,
            maxWidth: Width.count,
            key: "unit")
    }

    /// Exact below 10,000, where tasks compare exact numbers.
    static func count(_ number: Int) -> String {
        number < 10_000 ? Figure.grouped(Double(number)) : Figure.count(number)
    }
}

extension ShardsScene {
    /// A task's figure replaces that of the busiest shard, except at earlier moments, whose load the picture is about.
    func cpuText(_ cpu: Double, on canvas: Canvas) -> String {
        let own = Figure.percent(cpu)
        guard canvas.isGraded("cpu"), cpu == work?.busiest, canvas.options.present as? Self == self else {
            return own
        }
        return canvas.figure(own, of: "cpu", value: 100 * cpu) ?? own
    }
}
