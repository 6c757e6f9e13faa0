import LabEngine
import Wording

/// The verdicts on a set of files, without the files that are not submissions.
package struct VerifiedBatch {
    package let results: [VerifiedFile]
    /// Other files that were found beside the submissions.
    package let strays: [String]
    let deadlines: Deadlines
    let lab: String?
    /// Nil unless the work is that of a class.
    package internal(set) var grades: [ReportedGrade]?

    private static let maxListedStrays = 20

    /// - Parameter lab: Work on any other lab is refused.
    package init(_ graded: [VerifiedFile], deadlines: Deadlines = Deadlines(), lab: String? = nil) {
        (self.deadlines, self.lab) = (deadlines, lab)
        strays = graded.filter(\.isStray).map(\.file)
        results = graded.filter { !$0.isStray }.map { result in
            let due = deadlines.deadline(of: result.verification.lab ?? "", for: result.verification.learner ?? "")
            let dated = due.map(result.applying) ?? result
            return lab.map(dated.expected) ?? dated
        }
    }

    /// For results that have their deadlines applied already.
    init(dated results: [VerifiedFile], deadlines: Deadlines, lab: String?) {
        (self.results, strays, self.deadlines, self.lab) = (results, [], deadlines, lab)
    }

    package var refused: [VerifiedFile] { results.filter { !$0.verification.accepted } }

    /// Skipped files, signs of copying, and how the deadlines were understood.
    package var remarks: [String] {
        [skipped].compactMap(\.self) + copyingRemarks + deadlines.remarks(on: results)
    }

    private var skipped: String? {
        guard !strays.isEmpty else { return nil }
        let names = strays.prefix(Self.maxListedStrays).joined(separator: ", ")
        let more = strays.count > Self.maxListedStrays ? " and \(strays.count - Self.maxListedStrays) more" : ""
        let what = inflected("is not a submission", for: strays.count, plural: "are not submissions")
        return "Skipped \(counted(strays.count, "file")) that \(what): \(names)\(more)."
    }
}
