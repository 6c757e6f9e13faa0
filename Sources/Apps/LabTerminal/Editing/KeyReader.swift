/// Turns a terminal's bytes into events for the line editor. No byte of an escape sequence reaches the line.
struct KeyReader {
    enum Event: Equatable {
        /// For libedit, which inserts it or runs the function that it is bound to.
        case character(UInt32)
        case edit(LineEdit)
        case interrupted
        case end
    }

    /// An escape byte that nothing follows within this time is the Escape key.
    private static let escapeTimeoutMs: Int32 = 100
    private static let tab: UInt8 = 0x09

    let bytes: InputBuffer
    private var isPasting = false
    /// The character of an Alt combination, whose escape byte has been returned.
    private var pending: UInt8?

    init(_ bytes: InputBuffer) {
        self.bytes = bytes
    }

    /// Discards everything that has arrived, as after Ctrl-C.
    mutating func reset() {
        bytes.drop()
        (isPasting, pending) = (false, nil)
    }

    /// `read` waits for the next byte of `bytes`.
    mutating func next(_ read: () -> InputBuffer.Reading) -> Event {
        var stop: Event?
        func nextByte() -> UInt8? {
            guard stop == nil else { return nil }
            switch read() {
            case .byte(let byte): return byte
            case .interrupted: stop = .interrupted
            case .end: stop = .end
            }
            return nil
        }
        while let byte = pending.take() ?? nextByte() {
            let event: Event? =
                switch byte {
                case Key.escape where bytes.hasByte(withinMs: Self.escapeTimeoutMs):
                    self.event(for: Key(afterEscape: nextByte))
                case Self.tab where isTabPasted: .edit(.insertTab)
                default: .character(Self.character(startingWith: byte, nextByte))
                }
            if stop == nil, let event { return event }
        }
        return stop ?? .end
    }

    /// Without bracketed paste, a paste is detected by its speed: more text follows immediately.
    private var isTabPasted: Bool {
        isPasting
            || bytes.hasByte(withinMs: UpcomingLine.pasteGapMs)
                && bytes.available(withinMs: 0).contains { $0 != Self.tab }
    }

    private mutating func event(for key: Key) -> Event? {
        func control(_ letter: Unicode.Scalar) -> Event { .character(letter.value & 0x1F) }
        switch key {
        case .up: return control("P")
        case .down: return control("N")
        case .left: return control("B")
        case .right: return control("F")
        case .home: return control("A")
        case .end: return control("E")
        case .wordLeft: return .edit(.wordLeft)
        case .wordRight: return .edit(.wordRight)
        case .delete: return .edit(.delete)
        case .deleteWord: return .edit(.deleteWord)
        case .pasteStart, .pasteEnd:
            isPasting = key == .pasteStart
            return nil
        case .meta(let byte):
            pending = byte
            return .character(UInt32(Key.escape))
        case .unbound: return nil
        }
    }

    /// Decodes UTF-8. The leading ones of the first byte give the length; a stray continuation byte has only one.
    private static func character(startingWith first: UInt8, _ next: () -> UInt8?) -> UInt32 {
        if first < 0x80 { return UInt32(first) }
        let following = (~first).leadingZeroBitCount - 1
        guard (1...3).contains(following) else { return 0xFFFD }
        return (0..<following).reduce(UInt32(first & (0x3F >> following))) { code, _ in
            code << 6 | UInt32((next() ?? 0) & 0x3F)
        }
    }
}
