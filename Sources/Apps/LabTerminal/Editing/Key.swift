/// A key that a terminal sends as an escape sequence.
enum Key: Equatable {
    case up, down, left, right, home, end
    case wordLeft, wordRight, delete, deleteWord
    case pasteStart, pasteEnd
    /// Alt with a character, which libedit handles.
    case meta(UInt8)
    /// A key without a function, such as Page Up.
    case unbound

    static let escape: UInt8 = 0x1B
    private static let maxSequenceBytes = 32

    /// Reads the rest of a sequence whose escape byte has been read. `next` returns nil at the end of the input.
    init(afterEscape next: () -> UInt8?) {
        var first = next()
        // Some terminals send Alt as one more escape byte.
        let hasAlt = first == Self.escape
        if hasAlt { first = next() }
        switch first.map(Unicode.Scalar.init) {
        case "[": self.init(sequence: Self.sequence(next), hasAlt: hasAlt)
        case "O":
            // rxvt sends Ctrl with an arrow as a lower-case letter.
            let sequence = Self.sequence(next)
            self.init(sequence: sequence.uppercased(), hasAlt: hasAlt || sequence == "c" || sequence == "d")
        case "b": self = .wordLeft
        case "f": self = .wordRight
        case "d": self = .deleteWord
        default: self = first.map(Key.meta) ?? .unbound
        }
    }

    /// The parameters and the final byte, as ECMA-48 defines them: `1;5D`.
    private static func sequence(_ next: () -> UInt8?) -> String {
        var bytes: [UInt8] = []
        while bytes.count < maxSequenceBytes, let byte = next() {
            bytes.append(byte)
            // The Linux console starts F1 to F5 with a second bracket, and rxvt ends shifted keys with $.
            let continues = (0x25...0x3F).contains(byte) || bytes == [UInt8(ascii: "[")]
            if !continues { break }
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    private init(sequence: String, hasAlt: Bool) {
        let parameters = sequence.dropLast().split(separator: ";").map { UInt8($0) ?? 0 }
        // The second parameter is 1 plus the modifiers: 1 for Shift, 2 for Alt, 4 for Ctrl, 8 for Meta.
        let modifiers = parameters.count > 1 ? max(parameters[1], 1) - 1 : 0
        let byWord = hasAlt || modifiers & 0b1110 != 0
        self =
            switch (sequence.last, parameters.first) {
            case _ where sequence.first == "[": .unbound
            case ("A", _): .up
            case ("B", _): .down
            case ("C", _): byWord ? .wordRight : .right
            case ("D", _): byWord ? .wordLeft : .left
            case ("H", _), ("~", 1), ("~", 7): .home
            case ("F", _), ("~", 4), ("~", 8): .end
            case ("~", 3): byWord ? .deleteWord : .delete
            case ("^", 3): .deleteWord
            case ("~", 200): .pasteStart
            case ("~", 201): .pasteEnd
            default: .unbound
            }
    }
}
