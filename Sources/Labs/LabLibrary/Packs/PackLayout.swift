/// Finds the labs folder among the entries of a zip file, which may hold a whole repository.
struct PackLayout {
    /// Nil for a plain zip file.
    private(set) var manifest: PackManifest?
    /// By their path in the labs folder.
    private(set) var files: [String: [UInt8]] = [:]

    init(_ entries: [PackEntries.Entry]) throws(PackProblem) {
        let manifests = entries.filter { $0.parts.last == PackManifest.fileName }
        var root: [String]
        if let first = manifests.min(by: { $0.parts.count < $1.parts.count }) {
            guard manifests.count(where: { $0.parts == first.parts }) == 1 else { throw .duplicate(first.path) }
            if let link = entries.first(where: { $0.bytes == nil }) { throw .link(link.path) }
            manifest = try PackManifest(bytes: first.bytes ?? [])
            root = first.parts.dropLast()
            root.append("labs")
        } else {
            root = try Self.root(of: entries)
        }
        // Files beside the topics, such as a licence, belong to no lab.
        for entry in entries where entry.parts.count > root.count + 1 && entry.parts.starts(with: root) {
            guard let bytes = entry.bytes else { throw .link(entry.path) }
            if entry.parts.last?.lowercased() == "readme.md", !Self.hasFrontMatter(bytes) { continue }
            let path = entry.parts.dropFirst(root.count).joined(separator: "/")
            guard files.updateValue(bytes, forKey: path) == nil else { throw .duplicate(entry.path) }
        }
        // Reject a link in place of a topic's folder.
        for entry in entries where entry.bytes == nil && entry.parts.starts(with: root) { throw .link(entry.path) }
    }

    /// The topmost folder `labs` that has topics; without one, the topmost folder whose topics have front matter.
    private static func root(of entries: [PackEntries.Entry]) throws(PackProblem) -> [String] {
        let markdown = entries.filter { $0.parts.count >= 2 && $0.parts.last?.hasSuffix(".md") == true }
        var labs = markdown.filter { $0.parts.dropLast(2).last == "labs" }
        if labs.isEmpty { labs = markdown.filter { hasFrontMatter($0.bytes ?? []) } }
        let depth = labs.map(\.parts.count).min()
        let roots: [[String]] = labs.filter { $0.parts.count == depth }.map { $0.parts.dropLast(2) }
        // In `labs/name.md` the topic's folder is missing.
        guard let root = roots.first, labs.contains(where: { $0.parts.dropLast().last != "labs" }) else {
            throw .noLabs
        }
        if let other = roots.first(where: { $0 != root }) {
            throw .severalFolders(root.joined(separator: "/"), other.joined(separator: "/"))
        }
        return root
    }

    private static func hasFrontMatter(_ bytes: [UInt8]) -> Bool {
        bytes.starts(with: "---".utf8) || bytes.starts(with: "\u{FEFF}---".utf8)
    }
}
