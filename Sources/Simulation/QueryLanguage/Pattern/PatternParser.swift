/// Parses the part of PCRE that a linear-time matcher supports, and refuses the rest.
struct PatternParser {
    let scalars: [UInt32]
    var position = 0
    private var flags: PatternFlags
    private var depth = 0
    /// The name of each capturing group; nil for an unnamed one.
    private(set) var groupNames: [String?] = []
    /// The name of the group that is being opened.
    private var openedName: String?
    /// In the order of their closing brackets.
    private(set) var lookarounds: [Lookaround] = []
    private let isJavaScript: Bool

    /// Nesting of groups.
    private static let depthLimit = 100
    /// Largest count in `{n,m}`, because each repetition becomes instructions of its own.
    static let repeatLimit = 1_000

    init(_ pattern: String, flags: PatternFlags, isJavaScript: Bool) {
        scalars = pattern.unicodeScalars.map(\.value)
        self.flags = flags
        self.isJavaScript = isJavaScript
    }

    mutating func parse() throws(CommandError) -> PatternNode {
        let node = try choice()
        if position < scalars.count { throw problem("unmatched closing parenthesis") }
        return node
    }

    var current: UInt32? { position < scalars.count ? scalars[position] : nil }

    func isNext(_ character: Character) -> Bool { current == character.unicodeScalars.first?.value }

    mutating func take(_ character: Character) -> Bool {
        guard isNext(character) else { return false }
        position += 1
        return true
    }

    func problem(_ what: String) -> CommandError {
        .location(51091, Pattern.invalid + what)
    }

    private mutating func choice() throws(CommandError) -> PatternNode {
        let branches = try branches()
        return branches.count == 1 ? branches[0] : .choice(branches)
    }

    private mutating func branches() throws(CommandError) -> [PatternNode] {
        var branches = [try sequence()]
        while take("|") { branches.append(try sequence()) }
        return branches
    }

    private mutating func sequence() throws(CommandError) -> PatternNode {
        var parts: [PatternNode] = []
        while let scalar = current, scalar != 0x7C, scalar != 0x29 {
            if flags.extended, skipsBlank(scalar) { continue }
            guard let atom = try atom() else { continue }
            parts.append(try quantified(atom))
        }
        return parts.count == 1 ? parts[0] : parts.isEmpty ? .empty : .sequence(parts)
    }

    /// Skips whitespace and comments if option `x` is set.
    private mutating func skipsBlank(_ scalar: UInt32) -> Bool {
        if PatternNode.CharacterSet.space.contains(scalar) {
            position += 1
            return true
        }
        guard scalar == 0x23 else { return false }
        while let next = current, next != 0x0A { position += 1 }
        return true
    }

    /// One unit without its quantifier; nil for a group that only sets flags.
    private mutating func atom() throws(CommandError) -> PatternNode? {
        guard let scalar = current else { return .empty }
        position += 1
        switch scalar {
        case 0x28: return try group()
        case 0x5B: return .one(try bracket())
        case 0x2E: return .one(flags.dotAll ? .anything : .notLineFeed)
        case 0x5E: return .assertion(flags.multiline ? .lineStart : .textStart)
        case 0x24: return .assertion(flags.multiline ? .lineEnd : .lastLineEnd)
        case 0x5C: return try escape()
        case 0x2A, 0x2B, 0x3F:
            position -= 1
            throw problem("quantifier does not follow a repeatable item")
        default: return .one(folded(scalar...scalar))
        }
    }

    /// Only characters and ranges ignore case; classes such as `\W` and `\p{Lu}` do not.
    func folded(_ range: ClosedRange<UInt32>) -> PatternNode.CharacterSet {
        PatternNode.CharacterSet(flags.ignoreCase ? UnicodeProperties.allCases(of: range) : [range])
    }

    private mutating func group() throws(CommandError) -> PatternNode? {
        depth += 1
        defer { depth -= 1 }
        guard depth <= Self.depthLimit else { throw problem("parentheses are too deeply nested") }
        let outer = flags
        if let kind = lookaroundKind() {
            defer { flags = outer }
            return try lookaround(kind)
        }
        let isPlain = !isNext("?")
        openedName = nil
        if take("?"), try groupHeader() { return nil }
        let number = isPlain || openedName != nil ? groupNames.count : nil
        if number != nil { groupNames.append(openedName) }
        defer { flags = outer }
        let inner = try choice()
        guard take(")") else { throw problem("missing closing parenthesis") }
        return number.map { .group($0, inner) } ?? inner
    }

    private mutating func lookaroundKind() -> Lookaround.Kind? {
        let start = position
        if take("?") {
            let isBehind = take("<")
            let isNegated = take("!")
            if isNegated || take("=") { return Lookaround.Kind(isBehind: isBehind, isNegated: isNegated) }
        }
        position = start
        return nil
    }

    private mutating func lookaround(_ kind: Lookaround.Kind) throws(CommandError) -> PatternNode {
        let branches = try branches()
        guard take(")") else { throw problem("missing closing parenthesis") }
        if kind.isBehind, !isJavaScript, branches.contains(where: { $0.fixedLength == nil }) {
            throw problem("lookbehind assertion is not fixed length")
        }
        guard lookarounds.count < PatternSubject.maxLookarounds else {
            throw problem("more than \(PatternSubject.maxLookarounds) lookahead and lookbehind assertions")
        }
        let lookaround = try Lookaround(.choice(branches), kind: kind)
        lookarounds.append(lookaround)
        return .lookaround(lookarounds.count - 1, groups: lookaround.groups)
    }

    /// Called after `(?`. True if the group only sets flags for what follows it.
    private mutating func groupHeader() throws(CommandError) -> Bool {
        if take(":") { return false }
        if take("P") || isNext("<") || isNext("'") {
            if take("<") || take("'") {
                var name = ""
                while let scalar = current, scalar != 0x3E, scalar != 0x27 {
                    name.unicodeScalars.append(UnicodeScalar(scalar) ?? " ")
                    position += 1
                }
                openedName = name
                guard take(">") || take("'") else { throw problem("syntax error in subpattern name") }
                return false
            }
            throw problem("a named back reference is not supported")
        }
        if isNext(">") { throw problem("an atomic group is not supported") }
        if take("#") {
            while let scalar = current, scalar != 0x29 { position += 1 }
            guard take(")") else { throw problem("missing ) after (?# comment") }
            return true
        }
        return try inlineFlags()
    }

    private mutating func inlineFlags() throws(CommandError) -> Bool {
        var on = true
        var changed = flags
        while let scalar = current {
            position += 1
            switch scalar {
            case 0x2D: on = false
            case 0x69: changed.ignoreCase = on
            case 0x6D: changed.multiline = on
            case 0x73: changed.dotAll = on
            case 0x78: changed.extended = on
            case 0x29:
                flags = changed
                return true
            case 0x3A:
                flags = changed
                return false
            default: throw problem("unrecognized character after (? or (?-")
            }
        }
        throw problem("missing closing parenthesis")
    }
}

extension PatternParser {
    private mutating func quantified(_ atom: PatternNode) throws(CommandError) -> PatternNode {
        var result = atom
        while let bounds = try quantifier() {
            if take("+") { throw problem("a possessive quantifier is not supported") }
            let isLazy = take("?")
            result = .repeated(result, minimum: bounds.minimum, maximum: bounds.maximum, isLazy: isLazy)
        }
        return result
    }

    private mutating func quantifier() throws(CommandError) -> (minimum: Int, maximum: Int?)? {
        if take("*") { return (0, nil) }
        if take("+") { return (1, nil) }
        if take("?") { return (0, 1) }
        guard isNext("{") else { return nil }
        let start = position
        position += 1
        guard let minimum = number() else {
            position = start
            return nil
        }
        var maximum: Int? = minimum
        if take(",") { maximum = isNext("}") ? nil : number() ?? -1 }
        guard take("}"), maximum != -1 else {
            position = start
            return nil
        }
        guard minimum <= Self.repeatLimit, (maximum ?? 0) <= Self.repeatLimit else {
            throw problem("number too big in {} quantifier")
        }
        guard minimum <= maximum ?? minimum else { throw problem("numbers out of order in {} quantifier") }
        return (minimum, maximum)
    }

    private mutating func number() -> Int? {
        var value: Int?
        while let digit = current, digit >= 0x30, digit <= 0x39 {
            value = min((value ?? 0) * 10 + Int(digit - 0x30), Self.repeatLimit + 1)
            position += 1
        }
        return value
    }

    private mutating func escape() throws(CommandError) -> PatternNode {
        guard let scalar = current else { throw problem("\\ at end of pattern") }
        switch Character(UnicodeScalar(scalar) ?? " ") {
        case "b": return asserting(.wordBoundary)
        case "B": return asserting(.noWordBoundary)
        case "A": return asserting(.textStart)
        case "z": return asserting(.textEnd)
        case "Z": return asserting(.lastLineEnd)
        case "1"..."9", "k", "g": throw problem("a back reference is not supported")
        case "Q": return quotedLiteral()
        default:
            let set = try escapedSet()
            return .one(set.scalar.map { folded($0...$0) } ?? set)
        }
    }

    private mutating func asserting(_ assertion: PatternNode.Assertion) -> PatternNode {
        position += 1
        return .assertion(assertion)
    }

    /// `\Q...\E`, in which all characters are literal.
    private mutating func quotedLiteral() -> PatternNode {
        position += 1
        var parts: [PatternNode] = []
        while let scalar = current {
            if scalar == 0x5C, position + 1 < scalars.count, scalars[position + 1] == 0x45 {
                position += 2
                break
            }
            parts.append(.one(folded(scalar...scalar)))
            position += 1
        }
        return .sequence(parts)
    }
}
