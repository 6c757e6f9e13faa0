import CWideChar
import Glibc

/// The width of a text in terminal cells.
package enum TextWidth {
    /// Colour sequences from `Surface.paint` take no cells.
    package static func of(_ text: some StringProtocol) -> Int {
        if text.utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7F }) { return text.utf8.count }
        var width = 0
        var inSequence = false
        for character in text {
            if inSequence {
                inSequence = character != "m"
            } else if character == "\u{1B}" {
                inSequence = true
            } else {
                width += of(character)
            }
        }
        return width
    }

    /// Combining marks take no cells. A flag, or an emoji of several parts, takes two.
    static func of(_ character: Character) -> Int {
        let scalars = character.unicodeScalars
        if scalars.contains("\u{FE0F}") { return 2 }
        return min(scalars.map(cells).reduce(0, +), 2)
    }

    /// `wcwidth` knows only ASCII in the default locale, and the user's may not be installed.
    nonisolated(unsafe) private static let locale: locale_t? = newlocale(LC_CTYPE_MASK, "C.UTF-8", nil)

    private static func cells(_ scalar: Unicode.Scalar) -> Int {
        let previous = uselocale(locale)
        defer { uselocale(previous) }
        let width = Int(wcwidth(wchar_t(scalar.value)))
        guard width < 0 else { return width }
        return scalar.properties.generalCategory == .control ? 0 : 1
    }
}

extension StringProtocol {
    /// Pads with trailing spaces. Longer texts stay unchanged.
    package func padded(to width: Int) -> String {
        String(self) + String(repeating: " ", count: Swift.max(width - TextWidth.of(self), 0))
    }

    /// Pads with leading spaces. Longer texts stay unchanged.
    package func aligned(to width: Int) -> String {
        String(repeating: " ", count: Swift.max(width - TextWidth.of(self), 0)) + String(self)
    }

    /// Truncates a text to `width` cells, ending it with "...".
    package func cut(to width: Int) -> String {
        guard TextWidth.of(self) > width else { return String(self) }
        guard width > 3 else { return String(prefix(Swift.max(width, 0))) }
        var kept = ""
        var used = 0
        for character in self {
            let cells = TextWidth.of(character)
            guard used + cells <= width - 3 else { break }
            kept.append(character)
            used += cells
        }
        return kept + "..."
    }
}
