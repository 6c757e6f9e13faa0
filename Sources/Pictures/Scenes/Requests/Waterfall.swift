import SimKernel
import TrafficModel
import Wording

/// The lines of a few requests, one of which is open, within a number of lines.
struct Waterfall {
    enum Entry {
        /// The summary of the request at this position.
        case request(Int, WaterfallLine)
        case detail(WaterfallLine)
        /// It belongs to the next line that has bars.
        case bracket(WaterfallLine.Bracket)
        case omission(String)

        var line: WaterfallLine? {
            switch self {
            case .request(_, let line), .detail(let line): line
            case .bracket, .omission: nil
            }
        }
    }

    private static let maxBrackets = 3
    /// Other rows are cut off at this multiple of the open one, which would otherwise be too small to read.
    private static let maxStretch = 1.5

    /// The axis of requests that were all refused at once.
    private static let emptyExtent: Micros = 1_000

    let opened: Int
    let entries: [Entry]
    /// The length of the time axis.
    var extent: Micros

    init(_ rows: [RequestRow], opening opened: Int, maxLines: Int) {
        let open = Self.entries(of: rows[opened], at: opened, maxLines: maxLines - rows.count + 1)
        self.opened = opened
        entries = rows.indices.flatMap { $0 == opened ? open : [.request($0, rows[$0].closedLine)] }
        let own = rows[opened].extent
        var longest = rows.map(\.extent).max() ?? 0
        for case .bracket(let bracket) in open { longest = max(longest, bracket.end) }
        let wanted = own > 0 ? min(longest, Micros(Double(own) * Self.maxStretch)) : longest
        extent = wanted > 0 ? wanted : Self.emptyExtent
    }

    /// The rows that fit beside the details of the first. They stay the same when another one is opened.
    static func rows(of all: [RequestRow], maxLines: Int) -> [RequestRow] {
        let needed = all.prefix(2).map { entries(of: $0, at: 0, maxLines: maxLines).count - 1 }.max() ?? 0
        return Array(all.prefix(max(maxLines - needed, 3)))
    }

    /// The styles of its bars, in the order of a legend.
    var styles: [BarStyle] {
        let used = entries.compactMap(\.line).flatMap(\.bars).filter { $0.start < extent }.map(\.style)
        return BarStyle.allCases.filter(used.contains)
    }

    private static func entries(of row: RequestRow, at position: Int, maxLines: Int) -> [Entry] {
        let (order, ranked) = (row.details, row.detailsByImportance)
        let lines = Dictionary(uniqueKeysWithValues: ranked.prefix(maxLines).map { ($0, row.line(of: $0)) })
        let summary = row.openLine
        var entries: [Entry] = []
        for count in (0...min(ranked.count, maxLines)).reversed() {
            let kept = Set(ranked.prefix(count))
            var labelled: Set<TracedLimit.Setting> = []
            func brackets(of line: WaterfallLine) -> [Entry] {
                line.brackets.filter { labelled.count < maxBrackets && labelled.insert($0.limit.setting).inserted }
                    .map(Entry.bracket)
            }
            entries = (row.request.latest == 0 ? brackets(of: summary) : []) + [.request(position, summary)]
            for line in order.filter(kept.contains).compactMap({ lines[$0] }) {
                entries += brackets(of: line) + [.detail(line)]
            }
            let omitted = order.count - count + row.request.omitted
            if omitted > 0 {
                entries.append(.omission(counted(omitted, "more attempt or call", plural: "more attempts and calls")))
            }
            if entries.count <= maxLines { break }
        }
        return entries
    }
}
