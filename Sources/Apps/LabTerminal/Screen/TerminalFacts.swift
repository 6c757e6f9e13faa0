import Foundation
package import LabViews

/// The capabilities of this process's terminal.
package struct TerminalFacts {
    package let isInputTerminal: Bool
    package let isOutputTerminal: Bool
    let environment: [String: String]

    package static func now() -> TerminalFacts {
        TerminalFacts(
            isInputTerminal: isatty(STDIN_FILENO) == 1, isOutputTerminal: isatty(STDOUT_FILENO) == 1,
            environment: ProcessInfo.processInfo.environment)
    }

    /// Colour only on a terminal and never with NO_COLOR; drawings in ASCII where the locale is not UTF-8.
    package func surface(isPlain: Bool) -> Surface {
        Surface(
            width: isOutputTerminal ? columns : 80, hasColour: hasColour, glyphs: isUTF8 ? .unicode : .ascii,
            isPlain: isPlain, isWindow: isOutputTerminal)
    }

    /// As `surface`, but output to a file or pipe is not narrowed.
    package func tableSurface(isPlain: Bool) -> Surface {
        let surface = surface(isPlain: isPlain)
        return isOutputTerminal ? surface : surface.narrowed(by: surface.width - 1_000)
    }

    /// Whether a line may be redrawn: never for screen readers, pipes and dumb terminals.
    package func canRedraw(isPlain: Bool) -> Bool {
        isOutputTerminal && !isPlain && !isDumb
    }

    /// The same for standard error, where progress is shown while standard output goes to a file.
    package static var canRedrawErrors: Bool { isatty(STDERR_FILENO) == 1 && !now().isDumb }

    private var hasColour: Bool {
        isOutputTerminal && !isDumb && environment["NO_COLOR", default: ""].isEmpty
    }

    private var isDumb: Bool { environment["TERM", default: "dumb"] == "dumb" }

    private var isUTF8: Bool {
        let names = ["LC_ALL", "LC_CTYPE", "LANG"].compactMap { environment[$0] }
        guard let locale = names.first(where: { !$0.isEmpty })?.uppercased() else { return !isOutputTerminal }
        return locale.contains("UTF-8") || locale.contains("UTF8")
    }

    private var columns: Int { Self.size(\.ws_col) ?? 80 }
    static var rows: Int { size(\.ws_row) ?? 24 }

    private static func size(_ side: (winsize) -> UInt16) -> Int? {
        var size = winsize()
        guard ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, side(size) > 0 else { return nil }
        return Int(side(size))
    }
}
