/// Escapes and brackets that match one character.
extension PatternParser {
    /// Called after a backslash, also inside brackets: a class or one character.
    mutating func escapedSet() throws(CommandError) -> PatternNode.CharacterSet {
        guard let scalar = current else { throw problem("\\ at end of pattern") }
        position += 1
        switch Character(UnicodeScalar(scalar) ?? " ") {
        case "d": return .digits
        case "D": return PatternNode.CharacterSet.digits.complement
        case "w": return .word
        case "W": return PatternNode.CharacterSet.word.complement
        case "s": return .space
        case "S": return PatternNode.CharacterSet.space.complement
        case "h": return .horizontalSpace
        case "n": return .init([0x0A...0x0A])
        case "r": return .init([0x0D...0x0D])
        case "t": return .init([0x09...0x09])
        case "f": return .init([0x0C...0x0C])
        case "v": return .init([0x0A...0x0D])
        case "a": return .init([0x07...0x07])
        case "e": return .init([0x1B...0x1B])
        case "0": return .init([0...0])
        case "x": return try hexadecimal()
        case "p": return try property(isNegated: false)
        case "P": return try property(isNegated: true)
        case "X", "R", "K", "G", "C", "c", "u", "U", "L", "l", "N", "E":
            throw problem("the escape \\\(Character(UnicodeScalar(scalar) ?? " ")) is not supported")
        default: return .init([scalar...scalar])
        }
    }

    /// `\pL`, `\p{Greek}` or `\p{^Greek}`.
    private mutating func property(isNegated: Bool) throws(CommandError) -> PatternNode.CharacterSet {
        let isBraced = take("{")
        let hasCaret = isBraced && take("^")
        guard current != nil, let end = isBraced ? scalars[position...].firstIndex(of: 0x7D) : position + 1 else {
            throw problem("malformed \\P or \\p sequence")
        }
        guard let set = UnicodeProperties.set(named: String(scalars: scalars[position..<end])) else {
            throw problem("unknown property after \\P or \\p")
        }
        position = isBraced ? end + 1 : end
        return isNegated != hasCaret ? set.complement : set
    }

    /// `\x41` or `\x{1F600}`.
    private mutating func hexadecimal() throws(CommandError) -> PatternNode.CharacterSet {
        let braced = take("{")
        var value: UInt32 = 0
        var digits = 0
        while let scalar = current, digits < (braced ? 6 : 2), let digit = Self.hexDigit(scalar) {
            value = value * 16 + digit
            digits += 1
            position += 1
        }
        if braced, !take("}") { throw problem("missing terminating } for \\x{") }
        guard value <= 0x10FFFF else { throw problem("character code point value in \\x{} is too large") }
        return .init([value...value])
    }

    private static func hexDigit(_ scalar: UInt32) -> UInt32? {
        switch scalar {
        case 0x30...0x39: scalar - 0x30
        case 0x41...0x46: scalar - 0x41 + 10
        case 0x61...0x66: scalar - 0x61 + 10
        default: nil
        }
    }

    mutating func bracket() throws(CommandError) -> PatternNode.CharacterSet {
        let negated = take("^")
        var ranges: [ClosedRange<UInt32>] = []
        var categories: UInt32 = 0
        var isFirst = true
        while let scalar = current {
            position += 1
            if scalar == 0x5D, !isFirst { return .init(ranges, categories: categories, negated: negated) }
            isFirst = false
            if scalar == 0x5B, isNext(":") {
                ranges += try posixClass().flatMap { folded($0).ranges }
                continue
            }
            let item = try bracketItem(scalar)
            if let low = item.scalar { ranges += folded(try range(from: low)).ranges } else { ranges += item.ranges }
            categories |= item.categories
        }
        throw problem("missing terminating ] for character class")
    }

    private mutating func bracketItem(_ scalar: UInt32) throws(CommandError) -> PatternNode.CharacterSet {
        guard scalar == 0x5C else { return .init([scalar...scalar]) }
        if take("b") { return .init([0x08...0x08]) }
        return try escapedSet()
    }

    /// `low`, or `low-high` if a hyphen and an end follow.
    private mutating func range(from low: UInt32) throws(CommandError) -> ClosedRange<UInt32> {
        guard isNext("-"), position + 1 < scalars.count, scalars[position + 1] != 0x5D else { return low...low }
        position += 2
        guard let high = try bracketItem(scalars[position - 1]).scalar else {
            throw problem("invalid range in character class")
        }
        guard low <= high else { throw problem("range out of order in character class") }
        return low...high
    }

    private mutating func posixClass() throws(CommandError) -> [ClosedRange<UInt32>] {
        position += 1
        var name = ""
        while let scalar = current, scalar != 0x3A {
            name.unicodeScalars.append(UnicodeScalar(scalar) ?? " ")
            position += 1
        }
        guard take(":"), take("]"), let ranges = Self.posixClasses.first(where: { $0.name == name })?.ranges else {
            throw problem("unknown POSIX class name")
        }
        return ranges
    }

    private static let posixClasses: [(name: String, ranges: [ClosedRange<UInt32>])] = [
        ("alpha", [0x41...0x5A, 0x61...0x7A]), ("digit", [0x30...0x39]),
        ("alnum", [0x30...0x39, 0x41...0x5A, 0x61...0x7A]), ("upper", [0x41...0x5A]), ("lower", [0x61...0x7A]),
        ("space", [0x09...0x0D, 0x20...0x20]), ("blank", [0x09...0x09, 0x20...0x20]),
        ("punct", [0x21...0x2F, 0x3A...0x40, 0x5B...0x60, 0x7B...0x7E]),
        ("xdigit", [0x30...0x39, 0x41...0x46, 0x61...0x66]),
        ("word", [0x30...0x39, 0x41...0x5A, 0x5F...0x5F, 0x61...0x7A]),
    ]
}
