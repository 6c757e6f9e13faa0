import Foundation
package import SystemIO

/// Prints a text that the reader may not read to its end.
package enum Pager {
    /// At a terminal, this uses `$PAGER` or less, as git does.
    package static func print(_ lines: [String]) throws(PlainError) {
        let text = lines.map { $0 + "\n" }.joined()
        let terminal = TerminalFacts.now()
        let command = EnvironmentVariable.pager.value ?? "$(command -v less || command -v more || echo cat)"
        guard terminal.isInputTerminal, terminal.canRedraw(isPlain: false) else { return try Console.write(text) }
        // The pager handles Ctrl-C. Unlike `SIG_IGN`, a handler is not inherited.
        signal(SIGINT) { _ in }
        let status = ForegroundProgram.run("LESS=${LESS-FRX} \(command)", input: text)
        if status == ForegroundProgram.notFound { try Console.write(text) }
    }
}
