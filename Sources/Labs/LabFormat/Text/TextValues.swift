/// A text with values of the sandbox in it: `{{= load.batches}} batches`.
package enum TextValues {
    package enum Piece: Sendable, Hashable {
        case text(String)
        /// An expression of the shell.
        case value(String)
    }

    /// Splits a text into pieces. An unclosed `{{=` is treated as text.
    package static func pieces(_ text: String) -> [Piece] {
        guard text.containsBytes(of: "{{=") else { return text.isEmpty ? [] : [.text(text)] }
        let bytes = Array(text.utf8)
        func find(_ mark: [UInt8], from start: Int) -> Int? {
            var at = start
            while at < bytes.count {
                if bytes[at] == mark[0], bytes[at...].starts(with: mark) { return at }
                // Skip `${name}`, so that its brace is not taken as part of `}}`.
                at = VariableSyntax.occurrence(at, in: bytes, inTemplate: false)?.range.upperBound ?? at + 1
            }
            return nil
        }
        func string(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }
        var pieces: [Piece] = []
        var at = 0
        while let start = find(opening, from: at), let end = find(closing, from: start + opening.count) {
            if start > at { pieces.append(.text(string(at..<start))) }
            pieces.append(.value(string((start + opening.count)..<end).trimmed))
            at = end + closing.count
        }
        return at == bytes.count ? pieces : pieces + [.text(string(at..<bytes.count))]
    }

    private static let opening = Array("{{=".utf8)
    private static let closing = Array("}}".utf8)
}
