import ShellSyntax

/// What has already arrived after the current line, as in a paste or a script.
enum UpcomingLine {
    case nothing
    /// A line that can only continue the current one, such as `.limit(3)`.
    case continuation
    case other

    /// A longer pause ends a paste. Nobody types this fast.
    static let pasteGapMs: Int32 = 10

    /// Empty lines and comments in between do not matter.
    init(_ lines: some Sequence<some StringProtocol>) {
        self = .nothing
        for line in lines {
            let text = line.drop { $0.isWhitespace }
            if text.isEmpty || text.hasPrefix("//") {
                self = .other
                continue
            }
            self = OpenInput.continuesLine(String(text)) ? .continuation : .other
            return
        }
    }

    init(_ bytes: ArraySlice<UInt8>) {
        let text = String(decoding: bytes.prefix(4_096), as: UTF8.self)
        let unmarked = text.replacing("\u{1B}[200~", with: "").replacing("\u{1B}[201~", with: "")
        self.init(unmarked.split { $0.isNewline })
    }
}
