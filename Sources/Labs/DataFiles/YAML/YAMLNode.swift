import CYAML

/// A YAML document as it is written. Its readers decide what aliases, tags and repeated keys mean.
package struct YAMLNode {
    /// Both count from 1, and the column counts Unicode scalars.
    package struct Mark: Sendable {
        package let line: Int
        package let column: Int
    }

    package enum Content {
        /// `isPlain` if it is unquoted.
        case scalar(String, isPlain: Bool)
        case sequence([YAMLNode])
        case mapping([(key: YAMLNode, value: YAMLNode)])
        case alias(String)
    }

    package var content: Content
    package let mark: Mark
    package private(set) var anchor: String?
    /// A standard tag has its short form, such as `!!str`.
    package private(set) var tag: String?

    /// Nil if the text has no document.
    package static func parse(_ text: String) throws(YAMLMistake) -> YAMLNode? { try YAMLParser(text).document() }

    /// The node that an event starts, without its children; nil for other events.
    fileprivate init?(_ event: yaml_event_t) {
        let string: (UnsafeMutablePointer<UInt8>?) -> String? = { $0.map { String(cString: $0) } }
        mark = Mark(event.start_mark)
        switch event.type {
        case YAML_SCALAR_EVENT:
            let scalar = event.data.scalar
            let text = String(decoding: UnsafeBufferPointer(start: scalar.value, count: scalar.length), as: UTF8.self)
            content = .scalar(text, isPlain: scalar.style == YAML_PLAIN_SCALAR_STYLE)
            anchor = string(scalar.anchor)
            tag = string(scalar.tag)
        case YAML_SEQUENCE_START_EVENT:
            content = .sequence([])
            anchor = string(event.data.sequence_start.anchor)
            tag = string(event.data.sequence_start.tag)
        case YAML_MAPPING_START_EVENT:
            content = .mapping([])
            anchor = string(event.data.mapping_start.anchor)
            tag = string(event.data.mapping_start.tag)
        case YAML_ALIAS_EVENT: content = .alias(string(event.data.alias.anchor) ?? "")
        default: return nil
        }
        tag = tag?.replacing("tag:yaml.org,2002:", with: "!!")
    }
}

extension YAMLNode.Mark {
    fileprivate init(_ mark: yaml_mark_t) { self.init(line: mark.line + 1, column: mark.column + 1) }
}

/// Builds nodes from libyaml's events.
private final class YAMLParser {
    /// Protects the stack. The readers have lower limits.
    private static let maxDepth: Int = 100

    // libyaml keeps both addresses.
    private let parser: UnsafeMutablePointer<yaml_parser_t> = .allocate(capacity: 1)
    private let input: UnsafeMutableBufferPointer<UInt8>

    init(_ text: String) {
        input = .allocate(capacity: text.utf8.count)
        _ = input.initialize(from: text.utf8)
        yaml_parser_initialize(parser)
        yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
        yaml_parser_set_input_string(parser, input.baseAddress, input.count)
    }

    deinit {
        yaml_parser_delete(parser)
        parser.deallocate()
        input.deallocate()
    }

    func document() throws(YAMLMistake) -> YAMLNode? {
        // The stream starts.
        _ = try event()
        guard try event().type == YAML_DOCUMENT_START_EVENT else { return nil }
        let root = try node(depth: 0)
        // The document ends.
        _ = try event()
        let next = try event()
        guard next.type == YAML_STREAM_END_EVENT else {
            throw YAMLMistake("A second YAML document starts here", "Remove the line `---`", at: next.mark)
        }
        return root
    }

    /// Nil at the end of a sequence or a mapping.
    private func node(depth: Int) throws(YAMLMistake) -> YAMLNode? {
        guard var node = try event().node else { return nil }
        guard depth <= Self.maxDepth else {
            throw YAMLMistake("This value is nested too deeply", "Reduce the nesting", at: node.mark)
        }
        switch node.content {
        case .sequence(var items):
            while let item = try self.node(depth: depth + 1) { items.append(item) }
            node.content = .sequence(items)
        case .mapping(var pairs):
            while let key = try self.node(depth: depth + 1), let value = try self.node(depth: depth + 1) {
                pairs.append((key, value))
            }
            node.content = .mapping(pairs)
        case .scalar, .alias: break
        }
        return node
    }

    private func event() throws(YAMLMistake) -> (type: yaml_event_type_t, mark: YAMLNode.Mark, node: YAMLNode?) {
        var event = yaml_event_t()
        guard yaml_parser_parse(parser, &event) == 1 else { throw mistake }
        defer { yaml_event_delete(&event) }
        return (event.type, YAMLNode.Mark(event.start_mark), YAMLNode(event))
    }

    private var mistake: YAMLMistake {
        let state = parser.pointee
        guard state.error != YAML_READER_ERROR else {
            return YAMLMistake(controlCharacter: state.problem_value, after: input.prefix(state.problem_offset))
        }
        return YAMLMistake(
            problem: state.problem.map { String(cString: $0) } ?? "", at: YAMLNode.Mark(state.problem_mark),
            context: state.context.map { (String(cString: $0), YAMLNode.Mark(state.context_mark)) })
    }
}
