import LabViews

extension ReportTables {
    static func facts(_ facts: [EvidenceReport.Fact]) -> Markup {
        let rows = facts.map { fact -> Markup in
            let value: Markup = fact.isExact ? "<code>\(fact.value)</code>" : "\(fact.value)"
            return "<div><dt>\(fact.name)</dt><dd>\(value)</dd></div>"
        }
        return "<dl>\(rows)</dl>"
    }

    /// A drawing with a text version. A narrow page shows the text, and a wide one the drawing.
    static func figure(_ drawing: Markup, named name: String, caption: String = "", lines: [String]) -> Markup {
        """
        <figure class="drawn">
          \(if: !caption.isEmpty, "<figcaption><strong>\(name)</strong><div>\(caption)</div></figcaption>")
          \(wide(drawing, named: name))
          <ul class="words">\(lines.map { "<li>\(Markup.code($0))</li>" })</ul>
        </figure>
        """
    }

    /// A coloured mark with its meaning in words.
    static func verdict(_ holds: Bool, yes: String, no: String) -> Markup {
        holds ? "<span class=\"yes\">\u{2713} \(yes)</span>" : "<span class=\"no\">\u{2717} \(no)</span>"
    }
}
