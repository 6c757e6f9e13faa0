import LabEngine
import Wording

/// The verdicts on a set of files, without the files that are not submissions.
package struct VerifiedBatch {
    package internal(set) var results: [VerifiedFile]
    /// Other files that were found beside the submissions.
    package internal(set) var strays: [String]
    let rules: VerifyRules
    /// Nil unless the work is that of a class.
    package internal(set) var grades: [ReportedGrade]?

    private static let maxListedStrays = 20

    package init(_ graded: [VerifiedFile], rules: VerifyRules = VerifyRules()) {
        self.rules = rules
        strays = graded.filter(\.isStray).map(\.file)
        results = graded.filter { !$0.isStray }.map { result in
            let due = rules.deadlines.deadline(of: result.lab, for: result.learner)
            let dated = due.map(result.applying) ?? result
            return rules.lab.map(dated.expected) ?? dated
        }
    }

    /// For results that have their deadlines applied already.
    init(dated results: [VerifiedFile], rules: VerifyRules) {
        self.results = results
        strays = []
        self.rules = rules
    }

    mutating func append(_ other: VerifiedBatch) {
        results += other.results
        strays += other.strays
    }

    /// The work that is refused, or that waits for a decision.
    package var ungraded: [VerifiedFile] {
        results.filter { file in
            file.doubt != nil || !file.verification.accepted && !(file.isInClass && rules.accepts(file.learner))
        }
    }

    /// Skipped files, signs of copying, and how the deadlines were understood.
    package var remarks: [String] {
        [skipped].compactMap(\.self) + copyingRemarks + rules.deadlines.remarks(on: results) + unusedAcceptances
    }

    private var unusedAcceptances: [String] {
        guard !rules.accepted.isEmpty else { return [] }
        let names = Set(results.map { NameWords.identifier($0.isStored ? $0.learner : $0.file) })
        return remark(
            "--accept had no effect, because no file or stored learner has this name",
            rules.accepted.filter { !names.contains(NameWords.identifier($0)) })
    }

    private var skipped: String? {
        guard !strays.isEmpty else { return nil }
        let names = strays.prefix(Self.maxListedStrays).joined(separator: ", ")
        let more = strays.count > Self.maxListedStrays ? " and \(strays.count - Self.maxListedStrays) more" : ""
        let what = inflected("is not a submission", for: strays.count, plural: "are not submissions")
        return "Skipped \(counted(strays.count, "file")) that \(what): \(names)\(more)."
    }

    /// The files with identical inputs, and the signs of copying that involve other files.
    var copyingRemarks: [String] {
        let duplicates = DuplicateWork.find(in: results)
        let listed = Set(duplicates.flatMap { group in group.files.map { [group.lab, $0.file, $0.learner] } })
        var lines = duplicates.map(\.line)
        let byLab = Dictionary(grouping: results.filter(\.verification.accepted)) { $0.verification.lab ?? "" }
        for (lab, files) in byLab.sorted(by: { $0.key < $1.key }) {
            let work = files.compactMap { file in file.fingerprint.map { (file, $0) } }
            for sign in CopyingSearch(work.map { (owner: ClassReport.learner($0), fingerprint: $1) }).signs {
                let named = sign.places.map { work[$0.work].0 }.map { ($0.file, $0.verification.learner ?? "") }
                if named.count > 1, named.allSatisfy({ listed.contains([lab, $0, $1]) }) { continue }
                let names = named.map { "\($0) (\($1))" }.joined(separator: ", ")
                lines.append("Sign of copying in \(lab): \(names). \(sign.text)\(sign.excerpt.map { " " + $0 } ?? ".")")
            }
        }
        return lines
    }
}
