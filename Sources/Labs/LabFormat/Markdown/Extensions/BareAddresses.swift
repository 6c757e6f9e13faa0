/// Links without brackets: `https://example.org`, `www.example.org` and `dba@example.org`.
enum BareAddresses {
    /// The longest host name, and the longest part before an `@`.
    private static let maxNameBytes = 255
    /// Characters that end a sentence or emphasis and are not part of a URL.
    private static let trailing = Array("?!.,:*_~'\"".utf8)

    static func apply(to inlines: [Inline]) -> [Inline] {
        // Anything other than text ends a URL, as `<` does.
        let bytes = inlines.map { $0.byte ?? ($0.isBreak ? Byte.space : Byte.lessThan) }
        var result: [Inline] = []
        var done = 0
        var brackets = 0
        var at = 0
        while at < bytes.count {
            var found: (range: Range<Int>, scheme: String)?
            switch inlines[at].syntax {
            case Byte.openBracket: brackets += 1
            case Byte.closeBracket: brackets = max(brackets - 1, 0)
            case Byte.colon where brackets == 0 && inlines[at...].starts(withSyntax: "://"):
                found = web(colon: at, in: bytes[done...]).map { ($0, "") }
            case UInt8(ascii: "w") where brackets == 0 && inlines[at...].starts(withSyntax: "www."):
                if at == 0 || mayPrecedeHost(inlines[at - 1]), isHost(bytes[at...], needsDot: true) {
                    found = (at..<end(of: bytes[at...]), "http://")
                }
            default:
                if bytes[at] == UInt8(ascii: "@") { found = mail(sign: at, in: bytes[done...]) }
            }
            guard let (range, scheme) = found, range.upperBound > at else {
                at += 1
                continue
            }
            let text = String(decoding: bytes[range], as: UTF8.self)
            result += inlines[done..<range.lowerBound]
            result.append(Inline(.node(.link([.text(text)], destination: scheme + text)), at: inlines[at].offset))
            (done, at) = (range.upperBound, range.upperBound)
        }
        return done == 0 ? inlines : result + inlines[done...]
    }

    /// The end of the URL whose `://` or `www.` is at an offset in the source. Its `_` and `*` are not emphasis.
    static func end(ofAddressAround at: Int, in source: [UInt8]) -> Int? {
        let before = source[..<at]
        let isAddress =
            source[at] == Byte.period
            ? before.suffix(3).elementsEqual("www".utf8)
            : source[at...].starts(with: "://".utf8) && scheme(ending: before) != nil
        guard isAddress else { return nil }
        var depth = 0
        let address = source[at...].prefix { byte in
            depth += byte == Byte.openParenthesis ? 1 : byte == Byte.closeParenthesis ? -1 : 0
            return depth >= 0 && byte > Byte.space && !"<>]`|".utf8.contains(byte)
        }
        return end(of: address)
    }

    private static func scheme(ending text: ArraySlice<UInt8>) -> Int? {
        let letters = text.suffix(6).reversed().prefix(while: Byte.isLetter).reversed().map { $0 | 0x20 }
        let isWeb = letters.elementsEqual("http".utf8) || letters.elementsEqual("https".utf8)
        return isWeb ? text.endIndex - letters.count : nil
    }

    private static func web(colon: Int, in bytes: ArraySlice<UInt8>) -> Range<Int>? {
        guard let start = scheme(ending: bytes[..<colon]), isHost(bytes[(colon + 3)...], needsDot: false) else {
            return nil
        }
        return start..<end(of: bytes[start...])
    }

    private static func mayPrecedeHost(_ inline: Inline) -> Bool {
        switch inline.content {
        case .byte(let byte), .escaped(let byte): " \t*_~(".utf8.contains(byte)
        case .node(.emphasis), .node(.strong), .node(.softBreak), .node(.lineBreak): true
        case .node(.text(let text)): text.utf8.last.map(" \t*_(".utf8.contains) ?? true
        default: false
        }
    }

    /// The last two parts of a host name have no underscore.
    private static func isHost(_ text: ArraySlice<UInt8>, needsDot: Bool) -> Bool {
        // Variables are replaced later.
        if text.starts(with: "${".utf8) || text.starts(with: "www.${".utf8) { return true }
        guard let first = text.first, first >= 0x80 || Byte.isAlphanumeric(first) else { return false }
        var host = text.prefix(maxNameBytes).prefix { $0 >= 0x80 || isHostByte($0) || $0 == Byte.period }
        while let last = host.last, trailing.contains(last) { host.removeLast() }
        let parts = host.split(separator: Byte.period, omittingEmptySubsequences: false)
        return (parts.count > 1 || !needsDot) && !parts.suffix(2).joined().contains(Byte.underscore)
    }

    private static func isHostByte(_ byte: UInt8) -> Bool {
        Byte.isAlphanumeric(byte) || byte == Byte.dash || byte == Byte.underscore
    }

    /// A URL extends to the next space, without the punctuation and the unmatched `)` before it.
    private static func end(of text: ArraySlice<UInt8>) -> Int {
        var address = text.prefix { $0 > Byte.space && $0 != Byte.lessThan }
        var unmatched = address.count { $0 == Byte.closeParenthesis } - address.count { $0 == Byte.openParenthesis }
        while let last = address.last {
            if last == Byte.closeParenthesis, unmatched > 0 {
                unmatched -= 1
            } else if !trailing.contains(last), last != UInt8(ascii: ";") {
                break
            }
            address.removeLast()
        }
        return address.endIndex
    }

    private static func mail(sign: Int, in bytes: ArraySlice<UInt8>) -> (range: Range<Int>, scheme: String)? {
        let user = bytes[..<sign].suffix(maxNameBytes).reversed().prefix { isHostByte($0) || ".+".utf8.contains($0) }
        let start = sign - user.count
        guard !user.isEmpty, bytes[..<start].last != Byte.slash else { return nil }
        var end = sign + 1
        while end < bytes.endIndex {
            let isDot = bytes[end] == Byte.period && bytes[(end + 1)...].first.map(Byte.isAlphanumeric) == true
            guard isDot || isHostByte(bytes[end]) else { break }
            end += 1
        }
        guard bytes[sign..<end].contains(Byte.period), Byte.isLetter(bytes[end - 1]), bytes[end...].first != bytes[sign]
        else { return nil }
        let scheme = "mailto:"
        let hasScheme = bytes[..<start].suffix(scheme.utf8.count).elementsEqual(scheme.utf8)
        return hasScheme ? ((start - scheme.utf8.count)..<end, "") : (start..<end, scheme)
    }
}
