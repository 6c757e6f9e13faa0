/// What the value of a YAML key may be.
package indirect enum ValueKind: Sendable {
    /// A name, an id or a path.
    case text
    /// Text that people read, so that a ` #` in it is more likely a mistake than a comment.
    case prose
    /// Prose that is joined into one line.
    case line(maxLength: Int)
    /// An expression of the shell, which may contain `: ` without quotes.
    case expression
    /// Text that matches a regular expression. Its reader checks it, to explain what is wrong.
    case pattern(String)
    /// A BCP 47 tag.
    case language
    /// A whole number in decimal digits, without a sign.
    case count(ClosedRange<Int>)
    /// A whole number of 64 bits.
    case integer(atLeast: Int64?)
    case number(atLeast: Double)
    case flag
    case choice([String])
    /// A list, which is never empty.
    case list(ValueKind, count: ClosedRange<Int>? = nil)
    case mapping(KeySet)
    /// A mapping whose keys the author chooses; `names` is a regular expression for them.
    case dictionary(ValueKind, names: String? = nil)
    /// One of several kinds that differ in shape, such as a text or a list of texts.
    case either([ValueKind])
    /// A value that a higher-level module defines and checks.
    case registered(Registry)

    package enum Registry: Sendable {
        case scene
        case metric
        case sandbox
    }

    static func cases<Choice: RawRepresentable<String> & CaseIterable>(of type: Choice.Type) -> ValueKind {
        .choice(Choice.allCases.map(\.rawValue))
    }

    /// This kind, or the first one inside it, for which `match` has a result.
    func first<Result>(_ match: (ValueKind) -> Result?) -> Result? {
        if let result = match(self) { return result }
        switch self {
        case .list(let element, _), .dictionary(let element, _): return element.first(match)
        case .either(let kinds):
            for kind in kinds {
                if let result = kind.first(match) { return result }
            }
            return nil
        default: return nil
        }
    }

    var isProse: Bool {
        first { kind -> Bool? in
            switch kind {
            case .prose, .line: true
            default: nil
            }
        } ?? false
    }

    var isExpression: Bool { if case .expression = self { true } else { false } }

    var choices: [String]? { first { if case .choice(let words) = $0 { words } else { nil } } }

    var keySet: KeySet? { first { if case .mapping(let keys) = $0 { keys } else { nil } } }
}
