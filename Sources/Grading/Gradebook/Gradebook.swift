import LabEngine
import LabViews
import Progress

/// Points of learners: a row for each, and a column for each lab.
package struct Gradebook {
    struct Row {
        /// As submitted.
        let learner: String
        /// Accepted submissions; at least one.
        var results: [VerifiedFile]

        /// The learner with a file, so that the instructor can find out who it is.
        var label: String { "\(learner) (\(results[0].file))" }

        /// The points of the attempt that counts, scaled to `maximum`; nil without a submission.
        func points(on lab: String, outOf maximum: Double?) -> Double? {
            guard let best = results.filter({ $0.verification.lab == lab }).best(by: \.score) else { return nil }
            guard let maximum, let possible = best.counting.of, possible > 0 else { return Double(best.points) }
            return Points.rounded(Double(best.points) * maximum / Double(possible))
        }
    }

    struct Lab {
        let id: String
        /// The points that can be reached.
        let of: Int
    }

    /// Sorted by id.
    let labs: [Lab]
    let rows: [Row]
    let options: GradebookOptions
    /// About the submissions, whatever the table's form.
    let remarks: [String]

    /// Takes the accepted submissions.
    package init(_ results: [VerifiedFile], options: GradebookOptions) {
        self.options = options
        let accepted = results.filter(\.verification.accepted)
        let labs = Dictionary(grouping: accepted) { $0.verification.lab ?? "" }.map { id, results in
            Lab(id: id, of: results.compactMap(\.verification.of).max() ?? 0)
        }
        self.labs = labs.sorted { $0.id < $1.id }
        let isUnnamed = { (result: VerifiedFile) in result.verification.learner == SessionIdentity.unnamed }
        rows = Dictionary(grouping: accepted.filter { !isUnnamed($0) }) {
            LearnerName.key($0.verification.learner ?? "")
        }
        .sorted { $0.key < $1.key }.map { Row(learner: $1[0].verification.learner ?? "", results: $1) }
        let claimed = accepted.filter { $0.counting.recordedAs != nil }
        remarks =
            remark("Skipped, submitted without a name", accepted.filter(isUnnamed).map(\.file))
            + remark(
                "Counted, but recorded without a name", claimed.map { "\($0.verification.learner ?? "") (\($0.file))" })
            + remark(
                "Options for labs without accepted submissions were ignored",
                options.labs.filter { id in !labs.contains { $0.id == id } })
    }

    /// The table for the import into the class list's platform; without a class list, names and points.
    ///
    /// - Throws: an error if it is unclear which column of the class list a lab belongs to.
    package func table(for list: ClassList?) throws(GradingError) -> GradebookTable {
        if let list { return try PlatformImport(self, list).table }
        let cells = rows.map { row in
            [CSVText.plain(row.learner)]
                + labs.map { lab in
                    row.points(on: lab.id, outOf: options.maxPoints(of: lab.id)).map { Points.text($0) } ?? ""
                }
        }
        let scaled = labs.compactMap { lab in
            options.maxPoints(of: lab.id).map { "\(lab.id) is scaled from \(lab.of) to \(Points.text($0)) points." }
        }
        return GradebookTable(
            rows: [["learner"] + labs.map { CSVText.plain($0.id) }] + cells, remarks: remarks + scaled)
    }
}

/// A gradebook as cells, and what the instructor should know before using it.
package struct GradebookTable {
    package let rows: [[String]]
    package let remarks: [String]

    package var csv: String { CSVText.text(rows) }
}

/// One line that lists the items; none without items.
func remark(_ heading: String, _ items: [String]) -> [String] {
    items.isEmpty ? [] : ["\(heading): \(items.joined(separator: "; "))."]
}
