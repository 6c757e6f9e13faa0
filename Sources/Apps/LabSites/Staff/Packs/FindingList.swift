import Classroom
import LabViews
import Wording

/// The errors and warnings of a pack's check, by file.
struct FindingList {
    let report: PackReport

    var markup: Markup? {
        var files: [String?] = []
        for finding in report.findings where !files.contains(finding.file) { files.append(finding.file) }
        if files.isEmpty { return nil }
        let rest: Markup = """
            <p class="dim">\(report.omitted) more are not shown. Run <code>shardlab lint</code> and
              <code>shardlab test</code> to see them all.</p>
            """
        return "\(files.map(card))\(if: report.omitted > 0, rest)"
    }

    /// Such as "2 errors and 1 warning".
    static func summary(of findings: [PackReport.Finding]) -> String {
        let errors: Int = findings.count(where: \.isError)
        let counts: [(Int, String)] = [(errors, "error"), (findings.count - errors, "warning")]
        return listed(counts.filter { $0.0 > 0 }.map { counted($0.0, $0.1) })
    }

    private func card(_ file: String?) -> Markup {
        let findings = report.findings.filter { $0.file == file }.sorted { $0.line ?? 0 < $1.line ?? 0 }
        let title: Markup = file.map { "<code translate=\"no\">\($0)</code>" } ?? "The pack"
        return """
            <section class="card listing findings">
              <header><h2>\(title)</h2>\(if: findings.count > 1, "<span class=\"dim\">\(Self.summary(of: findings))</span>")</header>
              <ul role="list">\(findings.map(row))</ul>
            </section>
            """
    }

    private func row(_ finding: PackReport.Finding) -> Markup {
        let tag: Markup =
            finding.isError ? "<span class=\"tag bad\">Error</span>" : "<span class=\"tag warn\">Warning</span>"
        let source: Markup? = finding.source.map { " <span class=\"dim\">[\($0)]</span>" }
        let place: Markup? = finding.line.map { line in
            "<p class=\"excerpt\"><span>Line \(line)</span> <code translate=\"no\">\(finding.excerpt ?? "")</code></p>"
        }
        return "<li>\(tag)<div><p>\(Self.text(finding.message))\(source)</p>\(place)</div></li>"
    }

    /// Messages quote code in backticks, and are not Markdown otherwise.
    private static func text(_ message: String) -> [Markup] {
        let parts: [String] = message.split(separator: "`", omittingEmptySubsequences: false).map(String.init)
        guard !parts.count.isMultiple(of: 2), !message.contains("``") else { return [.text(message)] }
        return parts.enumerated().map { $0.offset.isMultiple(of: 2) ? .text($0.element) : "<code>\($0.element)</code>" }
    }
}
