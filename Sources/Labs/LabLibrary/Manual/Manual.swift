package import LabFormat

/// The files of `Docs`, which are built into the program.
package enum Manual {
    package struct Entry: Sendable {
        /// The path in `Docs` without its extension, such as `teach/Grades`.
        package let id: String
        package let title: String
    }

    /// The table in `Docs/README.md`.
    package static let contents: [(audience: String, entries: [Entry])] = blocks(of: "README").flatMap {
        block -> [[[ProseText]]] in
        if case .table(let table) = block { table.rows } else { [] }
    }.map { row in
        let entries = row[1].compactMap { text -> Entry? in
            guard case .link(let title, let path) = text else { return nil }
            return Entry(id: String(path.dropLast(".md".count)), title: title.plainText)
        }
        return (row[0].plainText, entries)
    }

    package static var entries: [Entry] { contents.flatMap(\.entries) }

    /// A page for each namespace of the shell. The contents list only their index, `reference/Shell`.
    static let shellPages: [Entry] = BundledFiles.paths.filter { $0.hasPrefix("Docs/" + shellFolder) }.map { path in
        let id = path.dropFirst("Docs/".count).dropLast(".md".count)
        return Entry(id: String(id), title: String(id.dropFirst(shellFolder.count)))
    }

    static let shellFolder: String = "shell/"

    /// The only page with this id, file name or title, in any letter case. A page of the shell needs its id.
    package static func entry(named name: String) -> Entry? {
        let wanted = String(name.lowercased().trimmingPrefix("docs/")).replacing(".md", with: "")
        if let page = shellPages.first(where: { $0.id == wanted }) { return page }
        let found = entries.filter {
            "/\($0.id)".lowercased().hasSuffix("/" + wanted) || $0.title.lowercased() == wanted
        }
        return found.count == 1 ? found[0] : nil
    }

    package static func image(named name: String) -> LabImage? {
        BundledFiles.bytes("Docs/images/" + name).flatMap { try? LabImage.check($0).get() }
    }

    /// The first section has the page's title.
    package static func sections(of page: Entry) -> [ManualSection] {
        var sections: [ManualSection] = []
        var uses: [String: Int] = [:]
        for block in blocks(of: page.id) + (page.id == termsPage ? terms : []) {
            if case .heading(let level, let title) = block {
                let anchor = LinkTarget.anchor(ofHeading: title.plainText)
                let suffix = uses[anchor].map { "-\($0)" } ?? ""
                uses[anchor, default: 0] += 1
                sections.append(ManualSection(page: page, level: level, title: title, anchor: anchor + suffix))
            } else if !sections.isEmpty {
                sections[sections.count - 1].blocks.append(block)
            }
        }
        return sections
    }

    /// The page to which the concepts of the bundled labs are appended.
    static let termsPage: String = "learn/Terms"

    /// A heading for each term, with its meaning in the first few labs that explain it.
    private static let terms: [ProseBlock] = {
        var meanings: [String: [String]] = [:]
        for id in LabsFolder.bundled.ids() {
            guard let lab = parseOutline(bytes: LabsFolder.bundled.bytes(id + ".md") ?? [], path: id) else { continue }
            for concept in lab.concepts {
                meanings[concept.term, default: []].append("\(lab.withoutValues(concept.means)) (`\(id)`)")
            }
        }
        return meanings.sorted { ($0.key.lowercased(), $0.key) < ($1.key.lowercased(), $1.key) }.flatMap {
            term, texts in
            ProseBlock.blocks(of: (["### \(term)"] + texts.prefix(3)).joined(separator: "\n\n"))
        }
    }()

    private static func blocks(of id: String) -> [ProseBlock] {
        ProseBlock.blocks(of: String(decoding: BundledFiles.bytes("Docs/\(id).md") ?? [], as: UTF8.self))
    }
}

/// A heading of the manual, with the text up to the next one.
package struct ManualSection: Sendable {
    package let page: Manual.Entry
    package let level: Int
    package let title: [ProseText]
    /// As on GitHub.
    package let anchor: String
    package fileprivate(set) var blocks: [ProseBlock] = []

    /// Follows `/docs/` or `shardlab docs`.
    package var path: String { level == 1 ? page.id : "\(page.id)#\(anchor)" }
    package var fullTitle: String { level == 1 ? page.title : "\(page.title): \(title.plainText)" }
}
