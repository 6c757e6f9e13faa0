/// Finds the brackets, template strings and comments that are still open after a line, in one pass over each line.
struct BracketScan: Sendable {
    /// What would close each open bracket; a backquote for a template string.
    private var closing: [UInt8] = []
    private var isInComment = false
    private var isMismatched = false
    private var last = Last.nothing

    /// The last token, which decides whether `/` divides or begins a regular expression.
    private enum Last {
        case nothing
        case value
        /// `)` or `}`, after which both are possible.
        case bracket
        /// An operator or a comma: a value must follow.
        case mark
    }

    /// Whether a slash after a bracket, or a multi-line string, makes the count unreliable, so that the parser must
    /// decide.
    private(set) var isUncertain = false

    /// Whether the lines so far end with an operator or a comma.
    var needsValue: Bool { last == .mark }

    /// A mismatched bracket can't be corrected by further lines.
    var isOpen: Bool { !isMismatched && (isInComment || !closing.isEmpty) }

    mutating func scan(_ line: some StringProtocol) {
        let bytes = Array(line.utf8)
        var position = 0
        while position < bytes.count, !isMismatched {
            if isInComment {
                let end = Self.commentEnd(bytes, position)
                isInComment = end == nil
                position = end ?? bytes.count
            } else if closing.last == UInt8(ascii: "`") {
                position = templateText(bytes, position)
            } else {
                position = code(bytes, position)
            }
        }
    }

    /// Reads one token outside of strings and comments; returns the offset after it.
    private mutating func code(_ bytes: [UInt8], _ start: Int) -> Int {
        let byte = bytes[start]
        switch byte {
        case _ where byte.isWhitespace: return start + 1
        case UInt8(ascii: "("): open(")")
        case UInt8(ascii: "["): open("]")
        case UInt8(ascii: "{"): open("}")
        case UInt8(ascii: "`"): open("`")
        case UInt8(ascii: ")"), UInt8(ascii: "]"), UInt8(ascii: "}"):
            isMismatched = closing.popLast() != byte
            last = byte == UInt8(ascii: "]") ? .value : .bracket
        case UInt8(ascii: "\""), UInt8(ascii: "'"): return quoted(bytes, start)
        case UInt8(ascii: "/"): return slash(bytes, start)
        case _ where byte.isWordPart: return word(bytes, start)
        case UInt8(ascii: ";"): last = .nothing
        case UInt8(ascii: "+") where bytes.dropFirst(start + 1).first == byte,
            UInt8(ascii: "-") where bytes.dropFirst(start + 1).first == byte:
            return start + 2
        default: last = .mark
        }
        return start + 1
    }

    private mutating func open(_ mark: Unicode.Scalar) {
        closing.append(UInt8(ascii: mark))
        last = .mark
    }

    /// The rest of a template string's text on this line, up to its end or to `${`.
    private mutating func templateText(_ bytes: [UInt8], _ start: Int) -> Int {
        var position = start
        while position < bytes.count {
            switch bytes[position] {
            case UInt8(ascii: "\\"): position += 1
            case UInt8(ascii: "`"):
                closing.removeLast()
                last = .value
                return position + 1
            case UInt8(ascii: "$") where bytes.dropFirst(position + 1).first == UInt8(ascii: "{"):
                open("}")
                return position + 2
            default: break
            }
            position += 1
        }
        return bytes.count
    }

    /// A string or a regular expression, which ends on its line or, after a backslash, on a later one.
    private mutating func quoted(_ bytes: [UInt8], _ start: Int) -> Int {
        last = .value
        if let end = Self.end(of: bytes, start) { return end + 1 }
        if bytes.last == UInt8(ascii: "\\") { isUncertain = true } else { isMismatched = true }
        return bytes.count
    }

    /// A comment, a regular expression or a division.
    private mutating func slash(_ bytes: [UInt8], _ start: Int) -> Int {
        switch bytes.dropFirst(start + 1).first {
        case UInt8(ascii: "/"): return bytes.count
        case UInt8(ascii: "*"):
            isInComment = true
            return start + 2
        default: break
        }
        guard last == .value || last == .bracket else { return quoted(bytes, start) }
        if last == .bracket { isUncertain = true }
        last = .mark
        return start + 1
    }

    private mutating func word(_ bytes: [UInt8], _ start: Int) -> Int {
        let end = bytes[start...].firstIndex { !$0.isWordPart } ?? bytes.count
        let word = String(decoding: bytes[start..<end], as: UTF8.self)
        last = Self.beforeValues.contains(word) ? .nothing : .value
        return end
    }

    /// Words before which a slash begins a regular expression.
    private static let beforeValues: Set<String> = [
        "return", "typeof", "void", "delete", "in", "of", "case", "do", "else", "throw", "new", "instanceof",
    ]

    /// The offset of the mark that closes a string or a regular expression; nil if the line has none.
    private static func end(of bytes: [UInt8], _ start: Int) -> Int? {
        var isInClass = false
        var position = start + 1
        while position < bytes.count {
            switch bytes[position] {
            case bytes[start] where !isInClass: return position
            case UInt8(ascii: "\\"): position += 1
            case UInt8(ascii: "[") where bytes[start] == UInt8(ascii: "/"): isInClass = true
            case UInt8(ascii: "]"): isInClass = false
            default: break
            }
            position += 1
        }
        return nil
    }

    /// The offset after the comment's end; nil if the line has none.
    private static func commentEnd(_ bytes: [UInt8], _ start: Int) -> Int? {
        var position = start
        while position + 1 < bytes.count {
            if bytes[position] == UInt8(ascii: "*"), bytes[position + 1] == UInt8(ascii: "/") { return position + 2 }
            position += 1
        }
        return nil
    }
}

extension UInt8 {
    /// Part of a name or a number; every byte of a character beyond ASCII counts.
    fileprivate var isWordPart: Bool { isNamePart || self >= 0x80 }
}
