import Foundation

/// The passwords that are written in an input, so that they can be kept out of the history and of messages.
struct Secrets {
    /// The input with `***` for each of them.
    let redacted: String
    private let found: [String]

    /// The first group of each pattern is a secret. A string need not be closed: syntax errors quote the input too.
    private static let patterns: [NSRegularExpression] = {
        let string = #"(?:"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|`[^`]*`?)"#
        let value = "(\(string)|[0-9]+)"
        return [
            #"(?:://|["'`])[^\s:/@"'`]*:(?!//)([^\s"'`]+)@"#, #"password=([^\s&"'`]+)"#,
            #"(?:pwd|password)\w*["']?\s*[:=]\s*"# + value,
            #"\b(?:auth|changeUserPassword)\s*\(\s*(?:"# + string + #"|[\w.]+)\s*,?\s*"# + value,
        ].compactMap { try? NSRegularExpression(pattern: $0, options: .caseInsensitive) }
    }()

    init(in input: String) {
        var text: String = input
        var found: [String] = []
        for pattern in Self.patterns {
            for match in pattern.matches(in: text, range: NSRange(text.startIndex..., in: text)).reversed() {
                guard let range = Range(match.range(at: 1), in: text) else { continue }
                let secret: String = text[range].trimmingCharacters(in: CharacterSet(charactersIn: "\"'`"))
                guard !secret.isEmpty else { continue }
                found.append(secret)
                text.replaceSubrange(range, with: secret.count == text[range].count ? "***" : "\"***\"")
            }
        }
        redacted = text
        self.found = found
    }

    var isEmpty: Bool { found.isEmpty }

    func removed(from message: String) -> String {
        found.reduce(message) { $0.replacingOccurrences(of: $1, with: "***") }
    }
}

/// A source of lines whose history leaves out inputs with passwords.
final class SecretFilter: LineSource {
    private let base: any LineSource

    init(_ base: any LineSource) { self.base = base }

    var isTyped: Bool { base.isTyped }
    func next(prompt: String) throws -> InputLine { try base.next(prompt: prompt) }
    func upcoming() -> UpcomingLine { base.upcoming() }
    func discardTypeahead() { base.discardTypeahead() }
    func addToHistory(_ input: String) { if Secrets(in: input).isEmpty { base.addToHistory(input) } }
}
