import CEditLine

/// Edits that libedit lacks, or performs differently from bash: it treats `db.items.find` as one word.
enum LineEdit {
    case wordLeft, wordRight, delete, deleteWord
    case insertTab

    /// Returns what libedit has to redraw.
    func apply(to editor: OpaquePointer) -> UInt8 {
        guard let line = el_wline(editor)?.pointee else { return UInt8(CC_ERROR) }
        let before = UnsafeBufferPointer(start: line.buffer, count: line.cursor - line.buffer)
        let after = UnsafeBufferPointer(start: line.cursor, count: line.lastchar - line.cursor)
        switch self {
        case .wordLeft: el_cursor(editor, -Self.wordLength(before.reversed()))
        case .wordRight: el_cursor(editor, Self.wordLength(after))
        case .delete, .deleteWord:
            let count = self == .delete ? Int32(min(1, after.count)) : Self.wordLength(after)
            el_cursor(editor, count)
            el_deletestr(editor, count)
        case .insertTab: el_insertstr(editor, "\t")
        }
        return UInt8(CC_REFRESH)
    }

    /// The number of characters up to the end of the first word. Words consist of letters and digits.
    private static func wordLength(_ characters: some Collection<wchar_t>) -> Int32 {
        func isInWord(_ code: wchar_t) -> Bool {
            // wchar_t is signed on x86-64, and unsigned on arm64.
            let scalar = Unicode.Scalar(UInt32(truncatingIfNeeded: code))
            return scalar.map(Character.init).map { $0.isLetter || $0.isNumber } ?? false
        }
        return Int32(characters.count - characters.drop { !isInWord($0) }.drop(while: isInWord).count)
    }
}
