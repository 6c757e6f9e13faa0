import Classroom
import Wording

/// An import plan in words, with the options of `verify` that change it.
struct ImportPlanText {
    let plan: ImportPlan
    /// Describes a learner in enough detail for an instructor to identify them.
    let label: (Gradebook.Row) -> String

    /// How many of a person's other grades a warning shows.
    private static let maxListedGrades = 4

    var firstProblem: String? {
        guard let column = plan.columns.first(where: { $0.problem != nil }), let problem = column.problem else {
            return unknownMaximum
        }
        let remedy: String? =
            switch problem {
            case .severalColumns: "Choose one with --column '\(column.lab.id)=TITLE'."
            case .noSuchColumn: "Available columns: \(listed(plan.roster.gradeColumns.map { "\"\($0.title)\"" }))."
            case .sameColumn: "Choose another with --column."
            case .invalidMaximum: "Export the gradebook again, or use --max-points."
            case .notPoints, .skippedByCanvas: nil
            }
        return problem.message + (remedy.map { " " + $0 } ?? "")
    }

    /// Moodle exports no maximum, and would take 8 of 8 points as 8 of 100.
    private var unknownMaximum: String? {
        let column = plan.columns.first { column in
            guard let existing = column.existing else { return false }
            return column.maximum == nil && plan.roster.grades.maximum(of: existing).isEmpty
        }
        return column.map {
            "The export has no maximum for the column \"\($0.title)\". Pass it with --max-points '\($0.lab.id)=POINTS'."
        }
    }

    var remarks: [String] {
        matched + skipped + plan.columns.flatMap { [destination(of: $0)] + conflicts(in: $0) + gradesAtRisk(in: $0) }
    }

    /// Remarks on the matches that the instructor should review.
    private var matched: [String] {
        var (folded, uploaded, borrowed) = ([String](), [String](), [String]())
        let matcher = RosterMatcher(plan.roster)
        for person in plan.people where !person.row.scores.isEmpty {
            guard let entry = person.match.entry else { continue }
            if case .folded = person.match { folded.append("\(person.row.name) is \(entry.label)") }
            if case .uploader = person.match { uploaded.append("\(person.row.name) is \(entry.label)") }
            let uploaders = person.row.uploader.map(matcher.entries) ?? []
            if let uploader = uploaders.first, !uploaders.contains(entry) {
                borrowed.append("\(label(person.row)) by \(uploader.displayName)")
            }
        }
        let combined = plan.combined.map { "\(listed($0.rows.map(label))) are \($0.entry.label)" }
        return remark("Matched by a similar name", folded) + remark("Matched by who uploaded the file", uploaded)
            + remark("Counted for the name in the file, but uploaded by somebody else", borrowed)
            + remark("Combined into one row with the best points", combined)
    }

    private var skipped: [String] {
        var (missing, ambiguous, examples) = ([String](), [String](), [String]())
        let byName = Dictionary(grouping: plan.people) { NameWords.identifier($0.row.name) }
        for person in plan.people where !person.row.scores.isEmpty {
            switch person.match {
            case .missing, .dropped: missing.append(label(person.row))
            case .suggested(let entry): missing.append("\(label(person.row)), perhaps \(entry.label)")
            case .taken(let entry): missing.append("\(label(person.row)), a second account of \(entry.label)")
            case .ambiguous: ambiguous.append(label(person.row))
            case .chosen, .exact, .folded, .uploader, .excluded: continue
            }
            if let identifier = person.match.candidates.first?.identifiers.first {
                // A name would match the files of both people.
                let needsFile = person.row.uploader != nil && byName[NameWords.identifier(person.row.name)]?.count != 1
                examples.append(shellQuoted("\(needsFile ? person.row.id : person.row.name)=\(identifier)"))
            }
        }
        let advice = "Match them manually with --match \(examples.first ?? "'NAME=ID'")."
        return remark("Skipped, not on the roster", missing)
            + remark("Skipped, several people on the roster have this name", ambiguous)
            + (missing.isEmpty && ambiguous.isEmpty ? [] : [advice])
            + remark(
                "Skipped, the roster has no ID, login or e-mail address for them",
                plan.unidentified.map { label($0.row) })
            + remark("On the roster, but without an accepted submission", plan.withoutWork.map(\.name))
    }

    private func shellQuoted(_ text: String) -> String { "'" + text.replacing("'", with: #"'\''"#) + "'" }

    /// Where the lab's points go, and out of how many.
    private func destination(of column: ImportColumn) -> String {
        if column.target == .skipped { return "\(column.lab.id) is left out." }
        let start = "\(column.lab.id) goes to the \(column.target == .new ? "new " : "")column \"\(column.title)\""
        let maxPoints = column.lab.maxPoints
        if let maximum = column.maximum, maximum != maxPoints {
            return "\(start), scaled from \(Points.text(maxPoints)) to \(Points.counted(maximum))."
        }
        return "\(start), out of \(Points.counted(maxPoints))."
    }

    private func conflicts(in column: ImportColumn) -> [String] {
        let lab = column.lab.id
        var (excused, kept, replaced, cleared) = ([String](), [String](), [String](), [String]())
        for conflict in plan.conflicts where conflict.lab == lab {
            guard let new = conflict.new else {
                cleared.append("\(conflict.entry.name) (\(conflict.old))")
                continue
            }
            let points: String = new.isEmpty ? LabGrade.noGrade : new
            let text = "\(conflict.entry.name) (\(conflict.old) in the roster, \(points) from the lab)"
            if conflict.kind == .excused {
                excused.append(text)
            } else if conflict.isOverwritten {
                replaced.append(text)
            } else {
                kept.append(text)
            }
        }
        return remark("Excused from \(lab), left unchanged", excused)
            + remark("Kept existing grades for \(lab) (use --overwrite-grades or --raise-grades to replace them)", kept)
            + remark(
                "\(plan.conflicts.contains { $0.kind == .ours || $0.kind == .lower } ? "Changed" : "Lowered or replaced") grades for \(lab)",
                replaced)
            + remark("Cleared grades for \(lab) that look like formulas", cleared)
    }

    private func gradesAtRisk(in column: ImportColumn) -> [String] {
        let atRisk = plan.gradesAtRisk(in: column).map { entry, grades -> String in
            let shown = grades.prefix(Self.maxListedGrades).map { "\($0.grade) in \"\($0.column.title)\"" }
            let more = grades.count > Self.maxListedGrades ? ", and more" : ""
            return "\(entry.name) (\(shown.joined(separator: ", "))\(more))"
        }
        let lab = column.lab.id
        return remark(
            "If \(lab) belongs to an existing assignment, use --column '\(lab)=TITLE'. Mapping it during the import could lower or delete these grades",
            atRisk)
    }
}
