/// The width and capabilities of a text output.
package struct Surface: Sendable, Hashable {
    package enum Glyphs: Sendable, Hashable {
        /// Block elements, Braille patterns, arrows.
        case unicode
        case ascii
    }

    /// Width in terminal cells, at least 20.
    package let width: Int
    package let hasColour: Bool
    package let glyphs: Glyphs
    /// For screen readers: sentences and tables instead of drawings.
    package let isPlain: Bool
    /// Whether the output is a terminal window, which wraps long lines even within words, rather than a file.
    package let isWindow: Bool

    package init(
        width: Int = 80, hasColour: Bool = false, glyphs: Glyphs = .unicode, isPlain: Bool = false,
        isWindow: Bool = false
    ) {
        self.width = max(width, 20)
        self.hasColour = hasColour && !isPlain
        self.glyphs = isPlain ? .ascii : glyphs
        self.isPlain = isPlain
        self.isWindow = isWindow
    }

    /// For pipes and screen readers: sentences in 80 columns without colour.
    package static let plain = Surface(isPlain: true)

    package func narrowed(by columns: Int) -> Surface {
        Surface(width: width - columns, hasColour: hasColour, glyphs: glyphs, isPlain: isPlain, isWindow: isWindow)
    }
}
