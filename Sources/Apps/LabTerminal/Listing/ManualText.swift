import LabFormat
import LabLibrary
package import LabViews
import SystemIO
import Wording

/// What `shardlab docs` prints.
package struct ManualText {
    private let surface: Surface

    package init(on surface: Surface) { self.surface = surface }

    package var contents: [String] {
        let width = Manual.entries.map(\.id.count).max() ?? 0
        return Manual.contents.flatMap { audience, entries in
            let rows = entries.map { "  " + $0.id + String(repeating: " ", count: width + 2 - $0.id.count) + $0.title }
            return [surface.paint(capitalised(audience), .bold)] + rows + [""]
        } + ["Read a page: shardlab docs teach/Grades", "Search:      shardlab docs late credit"]
    }

    /// The page or `page#section` that the words name, or else the results of searching for them.
    package func lines(for words: String) throws -> [String] {
        let parts = words.split(separator: "#", maxSplits: 1).map(String.init)
        guard let page = parts.first.flatMap(Manual.entry) else { return try results(for: words) }
        var sections = Manual.sections(of: page)[...]
        if parts.count > 1 {
            guard let start = sections.firstIndex(where: { $0.anchor == parts[1].lowercased() }) else {
                return try results(for: words)
            }
            let end = sections[(start + 1)...].firstIndex { $0.level <= sections[start].level }
            sections = sections[start..<(end ?? sections.endIndex)]
        }
        let view = ProseView(surface: surface, links: LinkHints(file: page.id, isManual: true))
        return view.lines(sections.flatMap { [.heading(level: $0.level, $0.title)] + $0.blocks })
    }

    private func results(for words: String) throws -> [String] {
        let hits = ManualSearch.hits(for: words)
        guard !hits.isEmpty else {
            throw PlainError(
                "Nothing in the manual matches \"\(TerminalText.cleanLine(words))\". To list its pages, run: shardlab docs"
            )
        }
        return hits.prefix(5).flatMap { hit in
            [surface.paint(hit.section.fullTitle, .bold)]
                + TextWrapping.wrap(hit.excerpt, width: surface.width, first: "  ", rest: "  ")
                + [surface.paint("  shardlab docs \(hit.section.path)", .dim), ""]
        }.dropLast()
    }
}
