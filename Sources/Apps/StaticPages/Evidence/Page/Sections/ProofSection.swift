import LabViews

/// What is needed to check the evidence: conditions, hashes, files.
enum ProofSection {
    static func section(_ report: EvidenceReport) -> ReportSection {
        let files: [Markup] = report.files.map { "<li><a href=\"\($0.name)\">\($0.name)</a>: \($0.value)</li>" }
        return ReportSection(
            "proof", "Conditions, seed and hashes",
            """
            <p>
              Everything on this page comes from a replay of the learner's inputs. To match the page to a submission,
              compare the digest below with the one in the last line of the submission file.
            </p>
            <h3>Conditions</h3>
            \(ReportTables.facts(report.conditions))
            <h3>Seed and hashes</h3>
            \(ReportTables.facts(report.hashes))
            \(if: !files.isEmpty, "<h3>Accompanying files</h3><ul>\(files)</ul>")
            """)
    }
}
