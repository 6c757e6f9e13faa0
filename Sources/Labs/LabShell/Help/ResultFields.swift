/// The fields of the documents that the sandbox's own methods return, as the pages in Docs/shell show them.
///
/// A field is named by its path, in which arrays do not count, as in `files.ns`. A `*` stands for the keys of a map.
enum ResultFields {
    /// By method, such as `cluster.members`.
    static let paths: [String: [String]] = Dictionary(
        uniqueKeysWithValues: recorded.split(separator: ";").map { entry in
            let words = entry.split(whereSeparator: \.isWhitespace).map(String.init)
            return (words[0], Array(words.dropFirst()))
        })

    /// The fields of the document at a path, which is empty or ends with a dot.
    static func names(of method: String, at prefix: String) -> [String] {
        (paths[method] ?? []).filter { $0.hasPrefix(prefix) }.map { String($0.dropFirst(prefix.count)) }
            .filter { !$0.contains(".") }
    }

    /// One line for the result, and one for each document in it. Empty if the method returns no document.
    static func help(for method: String) -> [String] {
        (paths[method].map { [""] + $0.map { $0 + "." } } ?? []).compactMap { prefix in
            let names = names(of: method, at: prefix).map { $0 == "*" ? "any key" : $0 }
            let label = prefix.isEmpty ? "" : "in \(prefix.dropLast()): "
            return names.isEmpty ? nil : label + names.joined(separator: ", ")
        }
    }
}
