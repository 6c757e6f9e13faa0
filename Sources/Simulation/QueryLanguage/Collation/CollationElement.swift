/// The weights of a letter, accent or other character at the three strengths.
struct CollationElement: Sendable {
    /// The differences that count at strength 3, in order.
    enum Form: UInt8, Sendable {
        case plain = 2
        case compatible
        case upper
        case compatibleUpper
        /// Superscripts and non-breaking characters.
        case special
        case fraction
    }

    /// The base character's weight; 0 for an accent.
    var primary: UInt32
    var secondary = plainSecondary
    var form = Form.plain

    var isUpper: Bool { form == .upper || form == .compatibleUpper }

    /// Weights begin at 2, because 1 separates the levels of a key.
    static let plainSecondary: UInt8 = 2
    static let lastSpace = 1 + UInt32(CollationTable.spaces.unicodeScalars.count)
    static let lastPunctuation = lastSpace + UInt32(CollationTable.punctuation.unicodeScalars.count)
    /// Numbers of `numericOrdering` come between symbols and other digits.
    static let number = lastPunctuation + UInt32(CollationTable.symbols.unicodeScalars.count) + 1
    /// A character outside the table has this weight plus its code point.
    static let outsideTable: UInt32 = 0x100
    /// After an l the middle dot is an accent, as in Catalan.
    static let middleDot = CollationElement(primary: 0, secondary: 0x7F)

    /// The elements of a character; none for control characters, which are ignored.
    static func elements(of character: Unicode.Scalar) -> [CollationElement] {
        if let known = table[character] { return known }
        if character.properties.generalCategory == .control || character == "\u{AD}" { return [] }
        let lower = character.properties.lowercaseMapping.unicodeScalars
        if lower.first == character { return [CollationElement(primary: outsideTable + character.value)] }
        return lower.flatMap(elements).map(\.uppercased)
    }

    private var uppercased: CollationElement {
        guard primary != 0 else { return self }
        return CollationElement(
            primary: primary, secondary: secondary, form: form == .plain ? .upper : .compatibleUpper)
    }

    private static let table: [Unicode.Scalar: [CollationElement]] = {
        var table = baseCharacters
        func spelled(_ text: String) -> [CollationElement] { text.unicodeScalars.flatMap { table[$0] ?? [] } }
        for (upper, lower) in zip(UInt8(ascii: "A")...UInt8(ascii: "Z"), UInt8(ascii: "a")...) {
            table[Unicode.Scalar(upper)] = table[Unicode.Scalar(lower)]?.map(\.uppercased)
        }
        var secondary = plainSecondary
        for group in CollationTable.ligatures {
            secondary += 1
            for (letter, spelling) in group {
                var elements = spelled(spelling)
                elements[0].secondary = secondary
                table[letter] = elements
            }
        }
        var composed: [Unicode.Scalar: (base: Unicode.Scalar, mark: Unicode.Scalar)] = [:]
        var letters: [Unicode.Scalar] = []
        for (mark, pairs) in CollationTable.accents {
            secondary += 1
            table[mark] = [CollationElement(primary: 0, secondary: secondary)]
            for pair in pairs.split(separator: " ").map({ Array($0.unicodeScalars) }) {
                composed[pair[0]] = (pair[1], mark)
                letters.append(pair[0])
            }
        }
        // A letter with two accents is composed of one with a single accent.
        func decomposed(_ letter: Unicode.Scalar) -> [CollationElement] {
            composed[letter].map { decomposed($0.base) + decomposed($0.mark) } ?? table[letter] ?? []
        }
        for letter in letters {
            let elements = decomposed(letter)
            table[letter] = elements
        }
        table["ŀ"] = spelled("l") + [middleDot]
        for (character, spelling, form) in CollationTable.variants {
            table[character] = spelled(spelling).map { CollationElement(primary: $0.primary, form: form) }
        }
        return table
    }()

    private static var baseCharacters: [Unicode.Scalar: [CollationElement]] {
        var table: [Unicode.Scalar: [CollationElement]] = [:]
        let groups: [(String, UInt32)] = [
            (CollationTable.spaces + CollationTable.punctuation + CollationTable.symbols, 2),
            (CollationTable.digits + CollationTable.letters, number + 1),
        ]
        for (characters, first) in groups {
            for (character, primary) in zip(characters.unicodeScalars, first...) {
                table[character] = [CollationElement(primary: primary)]
            }
        }
        return table
    }
}
