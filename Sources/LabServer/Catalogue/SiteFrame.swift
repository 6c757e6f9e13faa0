import LabViews

/// What the pages outside a lab have in common.
enum SiteFrame {
    /// - Parameter learner: Nil if the visitor may not be signed in.
    static func page(_ title: String, learner: String?, style: String = "", _ content: Markup) -> String {
        let links: Markup? = learner.map {
            "<p class=\"who\">\($0)</p><a class=\"button small\" href=\"\(LabAddress.sandboxPath)\">Free sandbox</a>"
        }
        return PageFrame.page(
            title,
            """
            <header class="bar">
              \(Logo.markup(showsName: true))
              \(links)
            </header>
            <main id="content"\(class: style)>\(content)</main>
            """)
    }

    /// A card with a heading; nil without content.
    static func panel(_ title: String, _ content: Markup) -> Markup? {
        content.isEmpty ? nil : "<section class=\"panel card\"><h2>\(title)</h2>\(content)</section>"
    }
}
