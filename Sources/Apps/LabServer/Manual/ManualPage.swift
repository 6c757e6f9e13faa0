import LabFormat
import LabLibrary
import LabMarkup
import LabViews
import Wording

/// The manual's table of contents, pages and search results. manual.css has their styles.
enum ManualPage {
    static var contents: String {
        let groups: [Markup] = Manual.contents.map { audience, entries in
            let items: [Markup] = entries.map { "<li>\(link($0.title, to: $0.id))</li>" }
            return "<section class=\"card\"><h2>\(capitalised(audience))</h2><ul>\(items)</ul></section>"
        }
        return frame("Manual", "<h1>The ShardLab manual</h1><div class=\"manual-contents\">\(groups)</div>")
    }

    static func results(for query: String) -> String {
        let items: [Markup] = ManualSearch.hits(for: query).map {
            "<li><h2>\(link($0.section.fullTitle, to: $0.section.path))</h2><p>\($0.excerpt)</p></li>"
        }
        let list: Markup =
            items.isEmpty ? "<p>Nothing matches. Try other words.</p>" : "<ol class=\"manual-hits\">\(items)</ol>"
        return frame(
            "Search the manual", query: query,
            "<article class=\"card\"><h1>Results for \u{201C}\(query)\u{201D}</h1>\(list)</article>")
    }

    static func page(_ entry: Manual.Entry) -> String {
        var prose = ProseMarkup(file: entry.id)
        prose.address = { target in
            guard case .lab(let id, let anchor) = target else { return nil }
            return url(of: id + (anchor.map { "#\($0)" } ?? ""))
        }
        prose.image = { destination in
            let name = String(destination.trimmingPrefix("../images/"))
            return Manual.image(named: name).map { (url(of: "images/" + name), $0.info) }
        }
        let sections = Manual.sections(of: entry)
        let text: [Markup] = sections.map {
            "<h\($0.level) id=\"\($0.anchor)\">\(prose.inline($0.title))</h\($0.level)>\(prose.blocks($0.blocks))"
        }
        let outline: [Markup] = sections.filter { $0.level <= 2 }.map {
            "<li><a href=\"#\($0.anchor)\">\($0.title.plainText)</a></li>"
        }
        return frame(
            entry.title,
            """
            <div class="manual-page">
              <nav aria-label="On this page"><ul>\(outline)</ul></nav>
              <article class="card">\(text)</article>
            </div>
            """)
    }

    private static func link(_ text: String, to path: String) -> Markup {
        "<a href=\"\(url: ManualRoutes.path)/\(path)\">\(text)</a>"
    }

    private static func url(of path: String) -> String { URLPrefix.applied(to: "\(ManualRoutes.path)/\(path)") }

    private static func frame(_ title: String, query: String = "", _ content: Markup) -> String {
        PageFrame.page(
            title, style: "manual", head: "<link rel=\"stylesheet\" href=\"\(url: PageFiles.address("manual.css"))\">",
            """
            <header class="bar">
              \(Logo.markup(showsName: true))
              <a href="\(url: ManualRoutes.path)">Manual</a>
              <form role="search" action="\(url: ManualRoutes.path)">
                <input type="search" name="q" value="\(query)" maxlength="200" aria-label="Search the manual">
                <button class="small">Search</button>
              </form>
            </header>
            <main id="content">\(content)</main>
            """)
    }
}
