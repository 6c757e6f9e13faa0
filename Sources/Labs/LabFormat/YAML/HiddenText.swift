/// YAML in which unquoted values that are not valid YAML are hidden, so that the rest can be parsed.
///
/// They are overwritten with as many private-use characters, so that positions stay valid; the first character identifies
/// the hidden text.
struct HiddenText {
    private(set) var text: String
    private var originals: [String] = []
    /// The most texts to hide; each takes another parse.
    private let maximum: Int
    private static let firstMark: UInt32 = 0xF0000
    private static let filler: Unicode.Scalar = "\u{F8FF}"

    init(_ text: String) {
        self.text = text
        maximum = text.utf8.count > 16_384 ? 2 : 32
    }

    /// Hides the value of the `key: value` on a line; false if there is none, or if it is a mapping or a list.
    mutating func hideValue(onLine number: Int) -> Bool {
        edit { lines in
            guard lines.indices.contains(number - 1), let value = YAMLLine(lines[number - 1]).value,
                !"{[".unicodeScalars.contains(lines[number - 1][value.lowerBound])
            else { return nil }
            return [(number - 1, value)]
        }
    }

    /// Hides the unquoted values of keys, with the indented lines that continue them; false if there is none.
    mutating func hideValues(of keys: [String]) -> Bool {
        var hasHidden = false
        for number in lineNumbers(of: keys) {
            let isHidden = edit { lines in
                let line = YAMLLine(lines[number])
                guard let value = line.value, !YAMLLine.isQuotedOrBlock(lines[number][value])
                else { return nil }
                let rest = lines[(number + 1)...].prefix { YAMLLine($0).indent > line.keyColumn && !$0.isEmpty }
                return [(number, value)] + rest.indices.map { ($0, YAMLLine(lines[$0]).indent..<lines[$0].endIndex) }
            }
            hasHidden = hasHidden || isHidden
        }
        return hasHidden
    }

    /// The lines, from 0, with one of these keys at the margin or in an entry of a list, but not inside a longer text.
    private func lineNumbers(of keys: [String]) -> [Int] {
        var numbers: [Int] = []
        var startsList = false
        var entryColumn = 0
        for (number, scalars) in text.unicodeScalars.split(separator: "\n", omittingEmptySubsequences: false)
            .enumerated()
        {
            guard let first = scalars.first(where: { $0 != " " }), first != "#" else { continue }
            let line = YAMLLine(Array(scalars))
            if line.keyColumn == 0 || startsList && first == "-" { entryColumn = line.keyColumn }
            startsList = line.keyColumn == 0 && line.value == nil
            if line.keyColumn == entryColumn, let key = line.key, keys.contains(key) { numbers.append(number) }
        }
        return numbers
    }

    /// The original of a hidden value; nil for any other text.
    func original(of text: String) -> String? {
        guard let first = text.unicodeScalars.first, first.value >= Self.firstMark else { return nil }
        let index = Int(first.value - Self.firstMark)
        return originals.indices.contains(index) ? originals[index] : nil
    }

    /// Hides the ranges that `choose` finds in the lines, as one text.
    private mutating func edit(_ choose: ([[Unicode.Scalar]]) -> [(line: Int, range: Range<Int>)]?) -> Bool {
        var lines = Array(text.unicodeScalars).split(separator: "\n", omittingEmptySubsequences: false).map(Array.init)
        guard originals.count < maximum, let mark = Unicode.Scalar(Self.firstMark + UInt32(originals.count)),
            let parts = choose(lines), let first = parts.first
        else { return false }
        originals.append(
            parts.enumerated().map { index, part in
                // The lines that continue a value keep their indent, so that the text matches the file verbatim.
                let start = index == 0 ? part.range.lowerBound : 0
                return String(String.UnicodeScalarView(lines[part.line][start..<part.range.upperBound]))
            }.joined(separator: "\n"))
        for part in parts { for index in part.range { lines[part.line][index] = Self.filler } }
        lines[first.line][first.range.lowerBound] = mark
        text = lines.map { String(String.UnicodeScalarView($0)) }.joined(separator: "\n")
        return true
    }
}

/// A line of YAML as `key: value`.
struct YAMLLine {
    /// The number of spaces before the text.
    let indent: Int
    /// Where the text starts after the dashes of list entries.
    let keyColumn: Int
    /// Nil if the line has none.
    private(set) var key: String?
    /// Where the value is, without spaces around it; nil if it is empty.
    private(set) var value: Range<Int>?

    init(_ line: [Unicode.Scalar]) {
        indent = line.prefix { $0 == " " }.count
        var start = indent
        while start + 1 < line.count, line[start] == "-", line[start + 1] == " " {
            start += 2
            while start < line.count, line[start] == " " { start += 1 }
        }
        keyColumn = start
        let word = line[min(start, line.count)...].prefix { $0.properties.isAlphabetic || $0 == "-" || $0 == "_" }
        guard !word.isEmpty, word.endIndex + 1 < line.count, line[word.endIndex] == ":", line[word.endIndex + 1] == " "
        else { return }
        key = String(String.UnicodeScalarView(word))
        var (first, end) = (word.endIndex + 1, line.count)
        while first < end, line[first] == " " { first += 1 }
        while end > first, line[end - 1] == " " { end -= 1 }
        if first < end { value = first..<end }
    }

    /// Whether a value is wholly in quotation marks, or stands on the lines below it.
    static func isQuotedOrBlock(_ value: ArraySlice<Unicode.Scalar>) -> Bool {
        guard let first = value.first, let last = value.last else { return false }
        if first == "|" || first == ">" { return true }
        return (first == "\"" || first == "'") && last == first && value.count > 1
            && !value.dropFirst().dropLast().contains(first)
    }
}
