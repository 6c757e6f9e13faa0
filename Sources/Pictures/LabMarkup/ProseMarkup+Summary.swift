package import LabFormat
package import LabViews

extension ProseMarkup {
    /// A lab's rules beside its commands, to be put under an `h2`. summary.css has the styles.
    package func summary(_ summary: LabSummary) -> Markup {
        let rules: [Markup] = summary.rules.map { "<li>\(inline($0))</li>" }
        let commands: [Markup] = summary.commands.map { command -> Markup in
            """
            <div>
              <dt><pre translate="no">\(Markup.highlighted(values.text(command.text)))</pre></dt>
              <dd>\(inline(command.means))</dd>
            </div>
            """
        }
        return """
            <div class="lab-summary">
              \(if: !rules.isEmpty, "<div><h3>\(LabSummary.rulesTitle)</h3><ol role=\"list\">\(rules)</ol></div>")
              \(if: !commands.isEmpty, "<div><h3>\(LabSummary.commandsTitle)</h3><dl>\(commands)</dl></div>")
            </div>
            """
    }
}
