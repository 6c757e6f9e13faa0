/// Reads the YAML of a Compose, rule or configuration file, which, unlike a lab's, can have aliases and merge keys.
///
/// The `offset` of each value is its line.
package struct YAMLFile {
    /// The parser to agree with.
    package enum Dialect: Sendable {
        /// Docker Compose and Prometheus, which both use go-yaml.
        case goYAML
        /// A key may be repeated, and `<<` is an ordinary key.
        case mongod
        /// Compose and rule files in editions up to 0.14.0, which ignore tags and invalid merges.
        case lenient
    }

    /// The size of the file with its aliases expanded.
    package static let maxExpandedBytes: Int = 1 << 20
    private static let maxDepth: Int = 20

    private let dialect: Dialect
    private var anchors: [String: (value: YAMLValue, bytes: Int)] = [:]
    private var bytes: Int = 0

    package static func parse(_ text: String, as dialect: Dialect) throws(DataProblem) -> YAMLValue? {
        do throws(DataProblem) {
            guard let root = try root(of: text) else { return nil }
            if dialect == .goYAML { try refuseVersion12(in: text) }
            var reader = YAMLFile(dialect: dialect)
            return try reader.value(root, depth: 0)
        } catch {
            throw invisibleCharacter(in: text, upTo: error.line) ?? error
        }
    }

    static func root(of text: String) throws(DataProblem) -> YAMLNode? {
        do {
            return try YAMLNode.parse(text)
        } catch {
            throw DataProblem(line: error.mark.line, column: error.mark.column, error.message, error.remedy)
        }
    }

    private mutating func value(_ node: YAMLNode, depth: Int, isListEntry: Bool = false) throws(DataProblem)
        -> YAMLValue
    {
        let (line, start) = (node.mark.line, bytes)
        guard depth <= Self.maxDepth else {
            throw DataProblem(line: line, "This value is nested too deeply", "Reduce the nesting")
        }
        if dialect == .goYAML { try Self.checkTag(of: node) }
        var content: YAMLValue.Content
        switch node.content {
        case .alias(let name):
            guard let anchor = anchors[name] else {
                throw DataProblem(line: line, "The alias `*\(name)` has no anchor", "Define `&\(name)` above it")
            }
            bytes += anchor.bytes
            content = anchor.value.content
        case .scalar(let text, let isPlain):
            bytes += text.utf8.count
            content = .scalar(text, isPlain: isPlain)
            if dialect == .goYAML { content = Self.resolved(text, isPlain: isPlain, tag: node.tag) }
        case .sequence(let nodes):
            var items: [YAMLValue] = []
            for item in nodes { items.append(try value(item, depth: depth + 1, isListEntry: true)) }
            content = .sequence(items)
        case .mapping(let pairs): content = .mapping(try entries(pairs, depth: depth + 1, isListEntry: isListEntry))
        }
        bytes += 1
        guard bytes <= Self.maxExpandedBytes else {
            throw DataProblem(
                line: line,
                "With its aliases expanded, the file exceeds the limit of \(Self.maxExpandedBytes >> 20) MiB",
                "Use fewer aliases")
        }
        let value = YAMLValue(content: content, offset: line, column: node.mark.column)
        if let name = node.anchor { anchors[name] = (value, bytes - start) }
        return value
    }

    private mutating func entries(
        _ pairs: [(key: YAMLNode, value: YAMLNode)], depth: Int, isListEntry: Bool
    ) throws(DataProblem) -> [YAMLEntry] {
        var (own, merged) = ([YAMLEntry](), [YAMLEntry]())
        var keys: Set<String> = []
        for pair in pairs {
            let (key, item) = (try value(pair.key, depth: depth), try value(pair.value, depth: depth))
            guard let name = key.text else {
                let remedy = key.isMapping ? "Put a value that starts with `{{` in quotes" : "Write `key: value`"
                throw DataProblem(line: key.offset, "A key must be a word", remedy)
            }
            guard dialect == .mongod || keys.insert(name).inserted else {
                let lacksDash = isListEntry && name == own.first?.key
                throw DataProblem(
                    line: key.offset, column: key.column, "Duplicate key `\(name)`",
                    lacksDash
                        ? "Begin each entry of a list with a dash, aligned with the one above" : "Remove one of them")
            }
            if dialect == .goYAML { try Self.checkIsString(key: key) }
            if name == "<<", dialect == .lenient || dialect == .goYAML && key.isPlain {
                let sources = item.items ?? [item]
                guard dialect == .lenient || sources.allSatisfy(\.isMapping) else {
                    throw DataProblem(
                        line: key.offset, column: key.column, "`<<` can only merge mappings",
                        "Put a star before the name of an anchor, as in `<<: *defaults`")
                }
                merged += sources.flatMap(\.entries)
            } else {
                own.append(YAMLEntry(key: name, keyOffset: key.offset, value: item))
            }
        }
        return own + merged.filter { keys.insert($0.key).inserted }
    }
}

extension YAMLValue {
    package var text: String? { if case .scalar(let text, _) = content { text } else { nil } }
    package var items: [YAMLValue]? { if case .sequence(let items) = content { items } else { nil } }
    package var entries: [YAMLEntry] { if case .mapping(let entries) = content { entries } else { [] } }
    var isPlain: Bool { if case .scalar(_, let isPlain) = content { isPlain } else { false } }
    package var isNull: Bool {
        if case .scalar(let text, true) = content { ["", "~", "null"].contains(text) } else { false }
    }

    package subscript(key: String) -> YAMLValue? { entries.first { $0.key == key && !$0.value.isNull }?.value }
}
