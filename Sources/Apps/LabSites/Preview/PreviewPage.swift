import Authoring
import LabEngine
import LabFormat
import LabServer
import LabViews

/// The frame around the learner's page, with the preview controls and the lab's findings.
struct PreviewPage {
    /// The path of the lab's file.
    let file: String
    let lab: PreviewedLab
    /// The feed's version that the page shows.
    let version: Int
    let choice: PreviewChoice
    var outcome: PreviewOutcome?
    /// Why the step cannot begin, although the file can be played.
    var obstacle: String?
    var hasFoundNoVariant: Bool = false

    func markup() -> String {
        PageFrame.page(
            "Preview of \(file)", style: "preview",
            head: """
                <link rel="stylesheet" href="\(url: PageFiles.address("preview.css"))">
                <script type="module" src="\(url: PageFiles.address("preview.js"))"></script>
                """,
            """
            <header class="bar" id="head">
              <p class="tag on">Preview</p>
              <h1>\(file)</h1>
              <p class="facts">\(summary)</p>
            </header>
            <main id="content" data-version="\(version)" data-edition="\(lab.number)">
              <div id="controls">\(lab.edition.map { PreviewControls(choice: choice).markup(for: $0.lab) })</div>
              \(notice)
              \(view)
              \(PreviewFindings(page: self).markup())
            </main>
            """)
    }

    private var summary: Markup {
        let (count, isCurrent) = (lab.findings.count, lab.isLinted || lab.isBroken)
        let findings = !isCurrent ? "..." : count == 0 ? "none" : "\(count)"
        let test = lab.report.map(PreviewFindings.summary) ?? (lab.isBroken ? "not run" : "...")
        return """
            Findings: <a href="#findings"\(class: isCurrent && count > 0 ? "bad" : "")>\(findings)</a> Lab
            test: <a href="#test"\(class: lab.report?.passed == false ? "bad" : "")>\(test)</a>
            """
    }

    /// What the author should know about the page below; screen readers announce it when it changes.
    private var notice: Markup {
        var texts: [String] = []
        if lab.isBroken {
            if let first = lab.findings.first {
                texts.append("Line \(first.line), column \(first.column): \(first.sentences)")
            }
            texts.append(
                lab.edition == nil
                    ? "Fix the errors to see the learner's page."
                    : "Showing the last working version until the errors are fixed.")
        }
        if let obstacle { texts.append(obstacle) }
        if let outcome { texts.append(outcome.text) }
        let isWrong = lab.isBroken || obstacle != nil || outcome?.isExpected == false
        return """
            <p id="notice" role="status" class="\(isWrong ? "notice" : "outcome")">\(texts.joined(separator: " "))</p>
            """
    }

    private var view: Markup {
        guard lab.edition != nil, obstacle == nil else { return "<div id=\"view\"></div>" }
        return """
            <div id="view" class="\(choice.width.rawValue)\(if: lab.isBroken, " old")">
              <iframe id="frame" title="The learner's page" src="\(url: choice.address.path())"></iframe>
            </div>
            """
    }
}
