import Foundation

/// Finds what is meant as an image but is text in CommonMark: a path with spaces, and the forms of other tools.
enum BrokenImages {
    static let extensions = [".png", ".jpg", ".jpeg", ".svg"]
    private static let maxBytes = 500

    /// The broken images in a text, with their offsets in it.
    static func all(in markdown: String) -> [(offset: Int, remedy: String)] {
        guard markdown.containsBytes(of: "![") else { return [] }
        let bytes = Array(markdown.utf8)
        var literals: [String] = []
        CommonMark.parse(bytes) { $0.walk { if $0.kind == .text { literals.append($0.literal) } } }
        var (found, cursor) = ([(offset: Int, remedy: String)](), 0)
        for literal in literals where literal.containsBytes(of: "![") {
            for part in literal.components(separatedBy: "![").dropFirst() {
                guard let (typed, remedy) = mistake(in: part.prefix(maxBytes)) else { continue }
                guard let offset = bytes.offset(of: Array("![\(typed)".utf8), from: cursor) else { return found }
                cursor = offset + 1
                if bytes[..<offset].last != Byte.backslash { found.append((offset, remedy)) }
            }
        }
        return found
    }

    /// `text` follows a `![`. `typed` is a prefix of it without the path, so it rarely has an escape.
    private static func mistake(in text: Substring) -> (typed: Substring, remedy: String)? {
        let description = text.prefix { $0 != "]" }
        let rest = text[description.endIndex...]
        if description.first == "[", rest.hasPrefix("]]"), isImage(description) {
            return ("[", "Write `![description](\(LabImage.destination(of: String(description.dropFirst()))))`")
        }
        guard rest.hasPrefix("]("), let end = rest.lastIndex(of: ")") else { return nil }
        let (typed, path) = (text[...rest.index(after: rest.startIndex)], rest[..<end].dropFirst(2))
        if let size = path.range(of: " =") {
            let width = path[size.upperBound...].prefix(while: \.isNumber)
            return (
                typed, "Write `<img src=\"\(path[..<size.lowerBound])\" alt=\"\(description)\" width=\"\(width)\">`"
            )
        }
        guard path.contains(" "), isImage(path) else { return nil }
        return (typed, "Write each space in its path as `%20`")
    }

    private static func isImage(_ path: Substring) -> Bool { extensions.contains(where: path.lowercased().contains) }
}
