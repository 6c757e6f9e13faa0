import BSON
package import LabViews
import ShardCluster
import Wording

extension OplogScene {
    package var caption: String { story.sentence }
    package var captionIsFailure: Bool { story.isFailure }
    package var showsHistory: Bool { true }

    private var story: SceneEvent {
        guard let set else { return SceneEvent("There is no replica set yet.") }
        let members = rows.filter { $0.restore == nil }
        if !set.hasPrimary { return SceneEvent("\(set.name) has no primary, so it takes no writes.", isFailure: true) }
        let intact = members.filter { $0.position != nil && !$0.member.isStale }
        if intact.count == 1, members.count > 2 {
            return SceneEvent(
                "Only \(intact[0].name) has the data, so no write reaches a second member.", isFailure: true)
        }
        if let row = members.first(where: \.member.isStale) {
            return SceneEvent(
                "\(row.name) is \(lag(of: row)) behind, but the oplog reaches back only \(reach).", isFailure: true)
        }
        if let row = members.first(where: { $0.position == nil }) {
            return SceneEvent(
                "\(row.name) " + (row.member.state == nil ? "has no data." : "copies all data from another member."))
        }
        if let row = members.first(where: { !$0.member.isCurrent }) {
            return SceneEvent("\(row.name) is \(lag(of: row)) behind, and can still catch up from an oplog.")
        }
        guard let accident = set.accident else {
            return SceneEvent("All members are up to date. The oplog holds the last \(reach) of writes.")
        }
        if let row = rows.first(where: repeatsAccident) {
            return SceneEvent(
                "The replay went too far: it repeated the \(accident.word) on \(row.name).", isFailure: true)
        }
        guard let row = rows.first(where: { $0.restore != nil }), let position = row.position else {
            return SceneEvent("The \(accident.word) has reached every member.", isFailure: true)
        }
        if let end = row.endOfOlderReplay {
            return SceneEvent("\(row.name) mixes the dump of \(clock(position)) with a replay up to \(clock(end)).")
        }
        if let missing = replay?.missing, missing > 0 {
            return SceneEvent(
                "The replay stopped too early: \(row.name) lacks \(countedWrites(missing)) from before the \(accident.word).",
                isFailure: true)
        }
        return SceneEvent("\(row.name) has the data as of \(clock(position)).")
    }

    func repeatsAccident(_ row: Row) -> Bool {
        guard let replayed = row.restore?.replayed, let accident = set?.accident else { return false }
        return replayed >= accident.time
    }

    var reach: String { Self.duration(now - windowStart) }

    private func lag(of row: Row) -> String { Self.duration(now - (row.position ?? now)) }

    static func duration(_ seconds: Int64) -> String {
        seconds < 120 ? "\(max(0, seconds)) s" : Figure.span(seconds: Double((seconds + 30) / 60 * 60))
    }

    /// The time of day, with seconds if the scene spans only minutes.
    func clock(_ time: Int64) -> String {
        String(Figure.clock(seconds: time % 86_400).dropLast(barSeconds < 5 ? 0 : 3))
    }

    /// What a row's line cannot show.
    func remark(on row: Row) -> String {
        guard let position = row.position else {
            return row.restore != nil ? "nothing restored" : row.member.state == nil ? "no data" : "initial sync"
        }
        if row.endOfOlderReplay != nil { return "dump and older writes" }
        if let marks = row.restore {
            let isReplayed = marks.replayed?.seconds ?? 0 > marks.restored?.seconds ?? 0
            return (isReplayed ? "replayed to " : "dump of ") + clock(position)
        }
        if row.member.isStale { return "\(Self.duration(windowStart - position)) of writes are gone" }
        return row.member.isCurrent ? "" : "\(lag(of: row)) behind"
    }

    /// The number of documents if the step names a collection, or else the size of the oplog.
    func figure(of row: Row) -> String {
        collection == nil ? row.member.size : row.member.documents.map { Figure.count($0) } ?? ""
    }

    var figureTitle: String { collection?.collection ?? "oplog" }

    package var headlines: [Headline] { self.set == nil ? [] : [Headline(reach, "Oplog window", measure: "window")] }

    package var level: Level? {
        Level(
            "Oplog window", Double(now - windowStart) / 60, unit: "min", isFailing: captionIsFailure, measure: "window")
    }

    package var tables: [SceneTable] {
        let cells = rows.map {
            [$0.name, $0.state, figure(of: $0), remark(on: $0).isEmpty ? "up to date" : remark(on: $0)]
        }
        return [SceneTable("Members", columns: ["member", "state", figureTitle, "position"], rows: cells)]
            + [replay?.table].compactMap(\.self)
    }

    package func textDrawing(on surface: Surface) -> [String]? {
        guard let set, !surface.isPlain else { return nil }
        let group = writes.count / max(surface.width - 14, 10) + 1
        let columns = stride(from: 0, to: writes.count, by: group).map { index in
            (time: start + Int64(index) * barSeconds, bytes: writes[index...].prefix(group).reduce(0, +))
        }
        let blocks = Array(" ▁▂▃▄▅▆▇█")
        let highest = Self.fullBar(of: columns.map(\.bytes))
        func line(_ name: String, _ cells: [Character]) -> String {
            let label = TerminalText.cleanLine(String(name.prefix(11)))
            return label + String(repeating: " ", count: max(1, 12 - label.count)) + String(cells)
        }
        func cells(upTo time: Int64) -> Int { max(0, columns.count { $0.time <= time } - 1) }
        var lines = [
            "From \(clock(start)) to \(clock(now)). The oplog holds the last \(reach).",
            line("writes", columns.map { blocks[Int((min($0.bytes, highest) * 8 + highest - 1) / highest)] }),
            line("oplog", columns.indices.map { $0 < cells(upTo: windowStart) ? "·" : "═" }),
        ]
        for (name, time) in [("dump", backup), (set.accident?.word ?? "", set.accident.map { Int64($0.time.seconds) })]
        {
            if let time { lines.append(line(name, Array(repeating: " ", count: cells(upTo: time)) + ["▲"])) }
        }
        for row in rows {
            if let time = row.position {
                lines.append(line(row.name, Array(repeating: "─", count: cells(upTo: time)) + ["●"]))
            }
        }
        return lines + tables.flatMap { [""] + $0.table.lines(on: surface) }
    }

    package func events(since earlier: Self) -> [SceneEvent] {
        rows.compactMap { row in
            guard let old = earlier.rows.first(where: { $0.name == row.name })?.member else { return nil }
            if row.member.isStale, !old.isStale {
                return SceneEvent("The entries that \(row.name) needs next have been overwritten.", isFailure: true)
            }
            return row.member.state == old.state ? nil : SceneEvent("\(row.name) is now \(row.state).")
        }
    }
}

extension OplogScene.Row {
    var state: String { member.state ?? "down" }

    /// The time of the last replayed entry, if it is older than the restored dump.
    var endOfOlderReplay: Int64? {
        guard let position, let replayed = restore?.replayed else { return nil }
        return Int64(replayed.seconds) < position ? Int64(replayed.seconds) : nil
    }
}

extension OplogSnapshot.Member {
    var size: String { "\(Figure.grouped(Double(sizeBytes >> 20))) MB" }
}

extension OplogSnapshot.Accident {
    var word: String { isDrop ? "drop" : "update" }
}
