/// The session's messages name its words, such as `:check`; on a page those are buttons.
enum PageWords {
    private static let words = [
        ("Type :check", "Press Check"), ("Type :next", "Press Next"), ("Type :hint", "Press Hint"),
        ("Type :undo", "Press Undo"), (" Type :text to see it.", ""), (" Type :text to see them.", ""),
        (" Type :answer N.", ""), ("type :undo", "press Undo"), ("with :undo", "with Undo"),
    ]

    static func of(_ text: String) -> String {
        words.reduce(text) { $0.replacing($1.0, with: $1.1) }
    }

    /// The figures of a comparison, such as `left 7.2 s, right 6 s`, for a reader who does not see the assertion; nil for
    /// other details, which say nothing without it.
    static func figures(in detail: String) -> String? {
        guard detail.hasPrefix("left ") else { return nil }
        let sides = detail.dropFirst("left ".count).split(separator: " (").first?.split(separator: ", right ") ?? []
        guard sides.count == 2, sides.allSatisfy({ $0.first?.isNumber == true }), sides[0] != sides[1] else {
            return nil
        }
        return "Found \(sides[0]), compared with \(sides[1])."
    }
}
