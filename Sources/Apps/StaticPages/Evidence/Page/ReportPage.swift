import LabViews

/// An evidence report as one HTML page without scripts or external files, for the screen and for paper.
enum ReportPage {
    /// Marks pages that this program wrote. Other files are never overwritten.
    static let mark = generator.source
    private static let generator: Markup = #"<meta name="generator" content="shardlab report">"#

    /// - Parameter theme: The style sheets that declare the colours and style the scenes.
    static func document(_ report: EvidenceReport, theme: [StaticString]) -> String {
        let sections = sections(of: report)
        let styles: [Markup] = (theme + [ReportStyle.sheet]).map { "\(raw: $0)" }
        let html: Markup = """
            <html lang="en">
            <head>
              <meta charset="utf-8">
              <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
              <meta name="viewport" content="width=device-width, initial-scale=1">
              \(generator)
              <title>\(report.title): evidence report for \(report.learner)</title>
              <style>\(Markup.lines(styles))</style>
            </head>
            <body>
              <a class="skip" href="#content">Skip to content</a>
              <main id="content">
                \(Markup.lines([CoverSection.markup(report, contents: sections)] + sections.map(section)))
              </main>
            </body>
            </html>
            """
        return Markup.lines(["<!DOCTYPE html>", html, ""]).source
    }

    private static func sections(of report: EvidenceReport) -> [ReportSection] {
        [ResultSection.section(report)].compactMap(\.self)
            + [ReportSection("steps", "Steps", EvidenceStepSection.overview(report))]
            + report.steps.map { step in
                ReportSection(
                    "step-\(step.number)", "Step \(step.number): \(step.title)", EvidenceStepSection.markup(step))
            }
            + [TimelineSection.section(report), ChartSection.own(report), ChartSection.measured(report)].compactMap {
                $0
            }
            + [ProofSection.section(report)]
    }

    private static func section(_ section: ReportSection) -> Markup {
        """
        <section id="\(section.id)" aria-labelledby="\(section.id)-head">
          <h2 id="\(section.id)-head">\(section.title)</h2>
          \(section.content)
        </section>
        """
    }
}

struct ReportSection {
    /// The section's anchor.
    let id: String
    let title: String
    let content: Markup

    init(_ id: String, _ title: String, _ content: Markup) {
        self.id = id
        self.title = title
        self.content = content
    }
}
