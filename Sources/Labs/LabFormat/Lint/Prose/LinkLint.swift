import Wording

/// Checks that a link has a target that learners can open.
struct LinkLint {
    typealias Mistake = (message: String, remedy: String)

    /// How many names are compared for a "Did you mean".
    static let maxSuggestions = 300

    /// The file being linted, as `topic/name`.
    private let file: String
    private let own: FileAnchors
    /// Nil leaves links to other files unchecked.
    private let index: LibraryIndex?
    /// Caches the anchors by file; nil for a file that does not exist.
    private var places: [String: [String: LinkPlace]?] = [:]

    init(file: String, anchors: FileAnchors, index: LibraryIndex?) {
        self.file = file
        own = anchors
        self.index = index?.anchors == nil ? nil : index
    }

    mutating func mistake(in destination: String) -> Mistake? {
        if destination.isEmpty { return ("This link has no target", "Put a URL between the parentheses") }
        let target = LinkTarget(destination, in: file)
        // The target depends on the learner's values.
        if destination.containsBytes(of: "${"), Self.scheme(of: destination) == nil { return nil }
        switch target {
        case .web(let address):
            let host = address.drop { $0 != "/" }.dropFirst(2).prefix { !"/?#".contains($0) }
            return host.isEmpty
                ? ("The URL `\(address)` has no host", "Write it as `https://example.org/page`") : nil
        case .mail(let address):
            return address.contains("@")
                ? nil : ("`\(address)` has no email address", "Write `mailto:name@example.org`")
        case .lab(let id, let anchor): return mistake(in: id, "lab `\(id)`", anchor: anchor)
        case .course(let id, let anchor): return mistake(in: "courses/\(id)", "course `\(id)`", anchor: anchor)
        case .enhancements(let topic, let anchor):
            let id = topic.isEmpty ? "enhancements" : "\(topic)/enhancements"
            return mistake(in: id, "file `\(id).md`", anchor: anchor)
        case .scene, .terminal: return nil
        case .unsupported: return unsupported(destination)
        }
    }

    private mutating func mistake(in id: String, _ what: String, anchor: String?) -> Mistake? {
        guard id == file || index != nil else { return nil }
        if places[id] == nil { places[id] = .some((id == file ? own : index?.anchors(of: id))?.places) }
        guard let known = places[id] ?? nil else {
            return (
                "This link points to the \(what), which does not exist",
                suggestion(for: id) ?? "Use a path relative to this file, such as `name.md` or `../topic/name.md`"
            )
        }
        guard let anchor, FileAnchors.place(of: anchor, in: known) == nil else { return nil }
        let names = known.count > Self.maxSuggestions ? [] : known.keys.sorted()
        let slug = Slug.of(anchor)
        let near =
            names.first { $0 == slug } ?? nearest(anchor, in: names) ?? names.first { $0.hasSuffix("." + anchor) }
        return (
            "There is no heading `#\(anchor)` in \(id == file ? "this file" : "the \(what)")",
            near.map { "Did you mean `#\($0)`?" }
                ?? "Use a step's id, or its heading in lower case with a dash for each space"
        )
    }

    private func unsupported(_ destination: String) -> Mistake {
        if let scheme = Self.scheme(of: destination) {
            return (
                "Links to `\(scheme):` are not allowed, so learners see only the text",
                "Use a URL that starts with https://, http:// or mailto:, or put it in backticks"
            )
        }
        let path = String(destination.prefix { $0 != "#" })
        let host = path.prefix { $0 != "/" }
        var remedy = "Link to a step (`#id`), a lab (`name.md`), `enhancements.md`, a course or a URL"
        if host.contains("@") {
            remedy = "Did you mean `mailto:\(destination)`?"
        } else if host.hasPrefix("www.") || [".com", ".org", ".net", ".io"].contains(where: host.hasSuffix) {
            remedy = "Did you mean `https://\(destination)`?"
        } else if let near = suggestion(for: LabPath.id(of: path)) {
            remedy = near
        }
        return ("Learners cannot open `\(destination)`, so they see only the link's text", remedy)
    }

    /// The path to the file with the same name in another folder, or with a similar id.
    private func suggestion(for id: String) -> String? {
        guard let index, let files = index.anchors?.keys, files.count <= Self.maxSuggestions else { return nil }
        let ids = files.sorted() + index.outer.labs + index.outer.courses.map { "courses/\($0)" }
        let topic = file.prefix { $0 != "/" } + "/"
        let name = LabPath.name(of: id)
        let sameName = ids.filter { LabPath.name(of: $0) == name }
        let near =
            sameName.first { $0 == id } ?? sameName.first { $0.hasPrefix(topic) } ?? nearest(id, in: ids)
            ?? sameName.first
        return near.map { "Did you mean `\($0.hasPrefix(topic) ? String($0.dropFirst(topic.count)) : "../" + $0).md`?" }
    }

    private static func scheme(of destination: String) -> String? {
        let name = destination.utf8.prefix { Byte.isAlphanumeric($0) || $0 == Byte.dash || $0 == UInt8(ascii: "+") }
        guard !name.isEmpty, destination.utf8[name.endIndex...].first == Byte.colon else { return nil }
        return String(decoding: name, as: UTF8.self)
    }
}
