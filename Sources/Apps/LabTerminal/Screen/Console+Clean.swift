import LabViews
package import SystemIO

/// Output that can contain text from labs or learners, and so control characters.
extension Console {
    package static func printClean(_ lines: [String]) throws(PlainError) {
        try print(lines.map { TerminalText.cleanLine($0) })
    }

    package static func printCleanError(_ message: String) { printError(TerminalText.cleanLine(message)) }

    package static func warn(_ message: String) { printCleanError("warning: " + message) }
}
