import LabViews
import ShellSyntax

/// Text that a terminal's window would break within words if it were printed as it is. Files get whole lines.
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

    /// A command of the shell behind `indent` columns. The lines can be copied back together.
    package func command(_ text: String, indent: Int = 0) -> [String] {
        isWindow
            ? CommandWrapping.lines(text, width: width - indent)
            : text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    }

    /// A sentence and a call for the system's shell, which stays whole. `lead` stands directly before the call.
    func invitation(_ sentence: String = "", lead: String = "", _ call: String) -> [String] {
        let end = lead.isEmpty ? call : "\(lead) \(call)"
        if sentence.isEmpty { return [end] }
        let line = "\(sentence) \(end)"
        return isWindow && TextWidth.of(line) > width ? self.sentence(sentence) + [end] : [line]
    }
}

/// Help of the shell: names with what they do, in columns.
enum HelpLines {
    /// Breaks a summary between words, and continues it in its column, or where that is far right under the name.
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
