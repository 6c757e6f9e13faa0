/// A number with its noun: "1 point", "2 points". `plural` is for nouns that do not add an s.
package func counted(_ number: some BinaryInteger, _ noun: String, plural: String? = nil) -> String {
    "\(number) \(inflected(noun, for: number, plural: plural))"
}

/// The singular or the plural alone, for numbers that are formatted separately and for verbs.
package func inflected(_ word: String, for number: some BinaryInteger, plural: String? = nil) -> String {
    number == 1 ? word : plural ?? word + "s"
}

/// "a", "a and b", "a, b and c"; "none" for an empty list.
package func listed(_ words: [String], _ conjunction: String = "and") -> String {
    guard let last = words.last else { return "none" }
    if words.count == 1 { return last }
    return words.dropLast().joined(separator: ", ") + " \(conjunction) " + last
}

package func capitalised(_ text: String) -> String {
    guard let first = text.first else { return text }
    return first.uppercased() + text.dropFirst()
}

/// "round robin" for "ROUND_ROBIN". An abbreviation such as "HPA" is kept.
package func plainWords(_ constant: String) -> String {
    constant.utf8.count <= 3 ? constant : constant.lowercased().split(separator: "_").joined(separator: " ")
}
