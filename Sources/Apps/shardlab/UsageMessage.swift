/// Rewords the argument parser's errors in the style of all other errors.
enum UsageMessage {
    /// The first line of the parser's text without `Error: `, and where to find help.
    static func rendered(_ text: String) -> String {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: true).map(String.init)
        var what = lines.first ?? "Invalid arguments"
        if what.hasPrefix("Error: ") { what.removeFirst("Error: ".count) }
        // The parser lists a long set of valid values on separate lines.
        let bullet = "  - "
        let values = lines.filter { $0.hasPrefix(bullet) }.map { String($0.dropFirst(bullet.count)) }
        if what.hasSuffix(":"), !values.isEmpty { what += " " + values.joined(separator: ", ") }
        if let last = what.last, !".?!".contains(last) { what += "." }
        let usage = lines.first { $0.hasPrefix("Usage: ") }.map { String($0.dropFirst("Usage: ".count)) }
        return what + " See: " + (helpCall(usage ?? "shardlab"))
    }

    private static func helpCall(_ usage: String) -> String {
        let words = usage.split(separator: " ").prefix {
            !$0.hasPrefix("[") && !$0.hasPrefix("<") && !$0.hasPrefix("-")
        }
        return words.joined(separator: " ") + " --help"
    }
}
