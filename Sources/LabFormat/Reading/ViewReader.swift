import Wording

extension ViewBlock.Kind {
    /// The block's keys apart from its title.
    var keys: [String] {
        switch self {
        case .chart: ["series", "x", "y", "type", "last"]
        case .topology, .replication: []
        case .timeline: ["namespace", "last"]
        case .table: ["series", "rows", "columns", "last"]
        }
    }

    /// The title of a block that needs none, because it always shows the same.
    var defaultTitle: String? {
        switch self {
        case .chart, .table: nil
        case .topology: "Shards and ranges"
        case .replication: "Replica sets"
        case .timeline: "Elections, faults and migrations"
        }
    }

    /// Keys of which the block needs at least one; empty if it needs none.
    var sources: [String] {
        switch self {
        case .chart: ["series"]
        case .topology, .replication, .timeline: []
        case .table: ["series", "rows"]
        }
    }
}

extension BlockReader {
    func view(_ fence: Fence, _ block: BlockKind) -> ViewBlock? {
        guard let kind = ViewBlock.Kind(rawValue: block.rawValue),
            let fields = fields(fence, of: block, keys: ["title"] + kind.keys, mayBeEmpty: kind.defaultTitle != nil)
        else { return nil }
        let title =
            kind.defaultTitle != nil && fields.entry("title") == nil
            ? kind.defaultTitle : fields.text("title", required: "Add a caption: `title: ...`")?.text
        if !kind.sources.isEmpty, kind.sources.allSatisfy({ fields.entry($0) == nil }) {
            let keys = listed(kind.sources.map { "`\($0)`" }, "or")
            findings.report(
                .missingKey, at: fence.offset, "\(capitalised(block.phrase)) is missing the key \(keys)",
                "Add the source of its data")
        }
        if kind == .chart { _ = fields.choice("type", of: ChartType.self) }
        let settings = kind.keys.compactMap { key -> ViewBlock.Setting? in
            let value =
                key == "columns" ? fields.texts(key)?.map(\.text).joined(separator: ",") : fields.text(key)?.text
            return value.map { ViewBlock.Setting(key: key, value: $0) }
        }
        return title.map { ViewBlock(kind: kind, title: $0, settings: settings, line: fence.firstLine) }
    }
}

private enum ChartType: String, CaseIterable {
    case line
    case bar
    case area
}
