import LabViews
import ShellSyntax

/// Wraps text that a terminal window would otherwise break within words. Output to a file is not wrapped.
extension Surface {
    /// A sentence, broken between words.
    func sentence(_ text: String, rest: String = "") -> [String] {
        guard isWindow else { return [text] }
        return text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { line -> [String] in
            guard TextWidth.of(line) > width else { return [String(line)] }
            let indent = String(line.prefix { $0 == " " })
            return TextWrapping.wrap(String(line), width: width, first: indent, rest: indent + rest)
        }
    }

    /// A shell command that starts after `indent` columns. The wrapped lines still work when pasted together.
    package func command(_ text: String, indent: Int = 0) -> [String] {
        isWindow
            ? CommandWrapping.lines(text, width: width - indent)
            : text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }

    /// A sentence followed by a command line, which is never wrapped. `lead` comes directly before the command.
    func invitation(_ sentence: String = "", lead: String = "", _ call: String) -> [String] {
        let end = lead.isEmpty ? call : "\(lead) \(call)"
        if sentence.isEmpty { return [end] }
        let line = "\(sentence) \(end)"
        return isWindow && TextWidth.of(line) > width ? self.sentence(sentence) + [end] : [line]
    }
}

/// The shell's help: names and their summaries, in columns.
enum HelpLines {
    /// Wraps a summary between words. It continues in its column, or under the name if that column is too far right.
    static func broken(_ lines: [String], on surface: Surface) -> [String] {
        guard surface.isWindow else { return lines }
        return lines.flatMap { line -> [String] in
            guard TextWidth.of(line) > surface.width else { return [line] }
            let name = line.prefixMatch(of: /\s*\S.*?\s\s+/).map { String($0.output) } ?? ""
            guard !name.isEmpty else { return surface.sentence(line) }
            let isNarrow = name.count > surface.width / 2
            return TextWrapping.wrap(
                String(line.dropFirst(name.count)), width: surface.width, first: name,
                rest: String(repeating: " ", count: isNarrow ? 6 : name.count))
        }
    }

    /// Whether a command's output is help or the summary of a wait, and not data that may be copied.
    static func areShown(by command: String) -> Bool {
        let call = command.trimmingPrefix { $0.isWhitespace }
        return call == "help" || call.hasPrefix("help(") || call.hasPrefix("wait(") || call.hasSuffix(".help()")
    }
}
