import LabViews

/// The outcome in sentences and tables, before the steps that led to it.
enum ResultSection {
    static func section(_ report: EvidenceReport) -> ReportSection? {
        guard !report.result.isEmpty || !report.resultTables.isEmpty else { return nil }
        return ReportSection(
            "result", "Result",
            """
            <p class="result">\(report.result.joined(separator: " "))</p>
            \(report.resultTables.map { ReportTables.table($0.table, caption: $0.title) })
            """)
    }
}
