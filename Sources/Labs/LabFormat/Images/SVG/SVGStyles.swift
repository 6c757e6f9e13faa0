/// Disables everything in CSS that would load a file.
///
/// It ignores where strings and comments start, so no disagreement with a browser about that can hide a reference.
enum SVGStyles {
    private static let loadingFunctions: [[UInt8]] = ["url", "src", "image", "image-set"].map { Array($0.utf8) }

    /// Renames such functions and `@import`, which makes browsers skip them. Nil if there are none.
    static func withoutReferences(_ css: ArraySlice<UInt8>) -> [UInt8]? {
        var (result, copied, position) = ([UInt8](), css.startIndex, css.startIndex)
        var name: [UInt8] = []
        while position < css.endIndex {
            let start = position
            readName(in: css, at: &position, into: &name)
            guard position > start else {
                position += 1
                continue
            }
            let isImport = css[..<start].last == UInt8(ascii: "@") && name.elementsEqual("import".utf8)
            guard isImport || loads(name, css[position...]) else { continue }
            result += css[copied..<start]
            result += "removed".utf8
            copied = position
        }
        return result.isEmpty ? nil : result + css[copied...]
    }

    static func hasDarkStyles(_ css: ArraySlice<UInt8>) -> Bool {
        css.withUnsafeBufferPointer { css in
            css.containsBytes(of: "prefers-color-scheme")
                || (css.containsBytes(of: "color-scheme") && css.containsBytes(of: "light dark"))
        }
    }

    private static func loads(_ name: [UInt8], _ rest: ArraySlice<UInt8>) -> Bool {
        guard rest.first == UInt8(ascii: "("),
            loadingFunctions.contains(where: { name.suffix($0.count).elementsEqual($0) })
        else { return false }
        var argument = rest.dropFirst().drop(while: XMLText.isSpace)
        if argument.first == Byte.quote || argument.first == Byte.apostrophe { argument.removeFirst() }
        let isLocal = argument.first == Byte.hash || argument.starts(with: "data:".utf8)
        return !(isLocal && name.elementsEqual("url".utf8))
    }

    /// Reads an identifier in lower case, with escapes such as `\75` resolved.
    private static func readName(in css: ArraySlice<UInt8>, at position: inout Int, into name: inout [UInt8]) {
        name.removeAll(keepingCapacity: true)
        while position < css.endIndex {
            var byte = css[position]
            if byte == Byte.backslash {
                byte = readEscape(in: css, at: &position)
            } else if VariableSyntax.isNameByte(byte) || byte == UInt8(ascii: "-") {
                position += 1
            } else {
                return
            }
            name.append(byte >= 0x41 && byte <= 0x5A ? byte | 0x20 : byte)
        }
    }

    private static func readEscape(in css: ArraySlice<UInt8>, at position: inout Int) -> UInt8 {
        var rest = css[(position + 1)...]
        defer { position = rest.startIndex }
        let digits = rest.prefix(6).prefix { (0x30...0x39).contains($0) || (0x61...0x66).contains($0 | 0x20) }
        guard let value = Int(String(decoding: digits, as: UTF8.self), radix: 16) else { return rest.popFirst() ?? 0 }
        rest = rest[digits.endIndex...]
        if rest.starts(with: [Byte.carriageReturn, Byte.newline]) { rest.removeFirst() }
        if let next = rest.first, XMLText.isSpace(next) { rest.removeFirst() }
        return UInt8(clamping: value)
    }
}
