import Classroom
import LabEngine
import Storage

/// A gradebook from accepted submissions, in which learners are identified only by name.
struct SubmittedGrades {
    let gradebook: Gradebook
    let remarks: [String]

    /// - Parameter rosterKeys: By `NameWords.identifier` of a name or a file.
    init(_ results: [VerifiedFile], rosterKeys: [String: String] = [:]) {
        let accepted = results.filter { $0.verification.accepted && !$0.isInClass }
        let labs = Dictionary(grouping: accepted, by: \.lab).sorted { $0.key < $1.key }.map { id, files in
            let latest = files.max { $0.verification.lastInput ?? .min < $1.verification.lastInput ?? .min }
            let maximum = files.map(\.verification.maxPoints).max() ?? 0
            return Gradebook.Lab(id: id, title: latest?.labTitle, maxPoints: Double(maximum))
        }
        let isUnnamed = { (file: VerifiedFile) in file.learner == SessionIdentity.unnamed }
        let people = Submitter.all(in: results, rosterKeys: rosterKeys)
        // A file that is not accepted belongs to no submitter, so only its name tells whose grade is in doubt.
        let unconfirmed = Dictionary(
            grouping: results.filter { $0.doubt != nil && !$0.verification.accepted && !$0.isInClass }
        ) {
            LearnerName.key($0.learner)
        }
        let rows = people.map { person in
            let files = person.indices.map { results[$0] }
            return Gradebook.Row(
                id: files[0].file, name: person.name, rosterKey: person.rosterKey, uploader: person.uploader,
                scores: Self.scores(of: files + (unconfirmed[LearnerName.key(person.name)] ?? [])))
        }
        gradebook = Gradebook(labs: labs, rows: rows)
        let claimed = accepted.filter { $0.counting.recordedAs == SessionIdentity.unnamed }
        let separate = people.compactMap { person in Self.separateAttempts(in: person.indices.map { results[$0] }) }
        remarks =
            remark("Skipped, submitted without a name", accepted.filter(isUnnamed).map(\.file))
            + remark("Counted, but recorded without a name", claimed.map { "\($0.learner) (\($0.file))" })
            + remark("Counted as one learner, but these attempts were started separately under the same name", separate)
            + labs.flatMap { Self.scalingRemark(on: $0, rows) + Self.writtenRemark(on: $0, accepted) }
    }

    private static func writtenRemark(on lab: Gradebook.Lab, _ files: [VerifiedFile]) -> [String] {
        guard let written = files.filter({ $0.lab == lab.id }).writtenPoints else { return [] }
        return [
            "The \(written.text) in \(lab.id) count as zero. "
                + "To grade the answers, upload the files to a class server."
        ]
    }

    private static func scalingRemark(on lab: Gradebook.Lab, _ rows: [Gradebook.Row]) -> [String] {
        let scaled = rows.compactMap { row -> String? in
            guard let score = row.scores[lab.id], let points = score.points, score.of != lab.maxPoints else {
                return nil
            }
            return "\(row.name) (\(Points.text(points)) of \(Points.text(score.of)))"
        }
        return remark("Scaled, because their edition or mode of \(lab.id) has another maximum", scaled)
    }

    private static func scores(of files: [VerifiedFile]) -> [String: Gradebook.Score] {
        Dictionary(grouping: files, by: \.lab).compactMapValues { files in
            guard files.allSatisfy({ $0.doubt == nil }) else { return nil }
            return files.flatMap(\.candidateScores).max { ($0.share, $0.of) < ($1.share, $1.of) }
        }
    }

    /// One data folder numbers a learner's attempts, so two attempts with one number come from two folders or two people.
    private static func separateAttempts(in files: [VerifiedFile]) -> String? {
        let started = files.filter { $0.verification.activity?.began != nil }
        let attempts = Dictionary(grouping: started) { file -> [String] in
            let result = file.verification
            return [file.lab, result.mode ?? "", result.course ?? "", String(result.attempt ?? 1)]
        }
        let separate = attempts.values.filter { Set($0.map(\.verification.activity?.began)).count > 1 }
        let names = separate.joined().map(\.file).sorted()
        return names.isEmpty ? nil : "\(files[0].learner) (\(names.joined(separator: ", ")))"
    }
}

extension Gradebook.Score {
    fileprivate var share: Double { (points ?? 0) / max(of, 1) }
}
