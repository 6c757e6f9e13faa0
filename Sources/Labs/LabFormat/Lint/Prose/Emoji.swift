/// The shortcodes that tutorials use most. Other words between colons are left alone: they may be anything.
enum Emoji {
    private static let characters: [String: String] = [
        "+1": "👍", "-1": "👎", "arrow_right": "➡️", "bangbang": "‼️", "book": "📖", "books": "📚", "boom": "💥",
        "bug": "🐛", "bulb": "💡", "checkered_flag": "🏁", "clap": "👏", "computer": "💻", "construction": "🚧",
        "exclamation": "❗", "eyes": "👀", "fire": "🔥", "gear": "⚙️", "heart": "❤️", "heavy_check_mark": "✔️",
        "hourglass": "⌛", "information_source": "ℹ️", "key": "🔑", "keyboard": "⌨️", "link": "🔗", "lock": "🔒",
        "mag": "🔍", "memo": "📝", "no_entry": "⛔", "pencil": "📝", "point_right": "👉", "pushpin": "📌",
        "question": "❓", "rocket": "🚀", "rotating_light": "🚨", "smile": "😄", "sparkles": "✨", "star": "⭐",
        "stop_sign": "🛑", "tada": "🎉", "thinking": "🤔", "thumbsdown": "👎", "thumbsup": "👍", "trophy": "🏆",
        "warning": "⚠️", "wave": "👋", "white_check_mark": "✅", "wink": "😉", "wrench": "🔧", "x": "❌", "zap": "⚡",
    ]

    /// The `:name:` at a colon, if it stands between words.
    static func shortcode<Bytes: RandomAccessCollection<UInt8>>(
        in bytes: Bytes, at: Int
    ) -> (name: String, character: String)? where Bytes.Index == Int {
        guard at == bytes.startIndex || " \t\n(|*".utf8.contains(bytes[at - 1]) else { return nil }
        let word = bytes[(at + 1)...].prefix(20).prefix { VariableSyntax.isNameByte($0) || "+-".utf8.contains($0) }
        let rest = bytes[word.endIndex...]
        guard rest.first == Byte.colon, !Byte.isAlphanumeric(rest.dropFirst().first ?? Byte.space) else { return nil }
        let name = String(decoding: word, as: UTF8.self)
        return characters[name].map { (name, $0) }
    }
}
