/// How a text continues the numbers of its file. Comments at its end carry them, so that it stays plain Markdown.
struct Numbering {
    private static let prefix = "<!-- shardlab: "
    private static let maxNumber = 999_999_999

    /// The first number of the list with which the text starts.
    var listStart: Int?
    var footnotes: [String: Int] = [:]

    init(listStart: Int?) {
        self.listStart = listStart
    }

    init(in markdown: [UInt8]) {
        let prefix = Array("\n\(Self.prefix)".utf8)
        var next = 0
        while let start = markdown.offset(of: prefix, from: next) {
            let line = markdown[(start + prefix.count)...].prefix { $0 != Byte.newline }
            next = line.endIndex
            let words = line.split(separator: Byte.space).map { String(decoding: $0, as: UTF8.self) }
            guard words.count > 2, let number = Int(words[1]), (0...Self.maxNumber).contains(number) else { continue }
            if words[0] == "list" { listStart = number } else if words[0] == "footnote" { footnotes[words[2]] = number }
        }
    }

    /// A label with `>` could end its comment, so it is numbered within its text.
    var comments: [String] {
        let list: [String] = listStart.map { ["list \($0)"] } ?? []
        let notes = footnotes.filter { !$0.key.utf8.contains(Byte.greaterThan) }.sorted { $0.value < $1.value }
        return (list + notes.map { "footnote \($0.value) \($0.key)" }).map { "\(Self.prefix)\($0) -->" }
    }
}
