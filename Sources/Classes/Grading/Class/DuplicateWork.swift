import LabEngine

/// Submissions of one lab that hold the same inputs in the same order.
package struct DuplicateWork: Encodable {
    /// The number of self-written commands from which an identical sequence is unlikely to be a coincidence.
    private static let minOwnCommands = 3
    private static let minInputs = 6

    package let lab: String
    /// The inputs also arrived at the same times, probably copies of one file.
    let sameTimes: Bool
    package let inputs: Int
    package let files: [File]

    package struct File: Encodable {
        package let file: String
        package let learner: String
    }

    /// Finds duplicates, in file order. Inputs that only repeat what the lab shows count only if their times match too.
    package static func find(in results: [VerifiedFile]) -> [DuplicateWork] {
        let accepted = results.filter { $0.verification.accepted && $0.verification.inputs ?? 0 > 0 }
        return groups(of: accepted) { "\($0.lab ?? "") \($0.activity?.inputsHash ?? "")" }.flatMap(equal)
    }

    /// The groups are in order of first appearance.
    private static func groups(of files: [VerifiedFile], by key: (Verification) -> String?) -> [[VerifiedFile]] {
        Dictionary(grouping: files.indices) { key(files[$0].verification) }.values.sorted { $0[0] < $1[0] }
            .map { indices in indices.map { files[$0] } }
    }

    /// Finds the duplicates among `results`, which all have the same inputs.
    private static func equal(_ results: [VerifiedFile]) -> [DuplicateWork] {
        guard results.count > 1, let first = results.first?.verification, let activity = first.activity else {
            return []
        }
        let inputs = first.inputs ?? 0
        let byTimes = groups(of: results) { $0.activity?.timedInputsHash }
        let learners = { (files: [VerifiedFile]) in Set(files.map { $0.verification.learner ?? "" }).count }
        let copies = byTimes.filter { files in
            files.count > 1 && activity.began != nil && (inputs >= Activity.minTimedInputs || learners(files) == 1)
        }
        var found = copies.map { DuplicateWork($0, sameTimes: true) }
        if byTimes.count > 1, learners(results) > 1, inputs >= minInputs,
            activity.ownCommands >= minOwnCommands
        {
            found.append(DuplicateWork(results, sameTimes: false))
        }
        return found
    }

    private init(_ results: [VerifiedFile], sameTimes: Bool) {
        lab = results[0].verification.lab ?? ""
        self.sameTimes = sameTimes
        inputs = results[0].verification.inputs ?? 0
        files = results.map { File(file: $0.file, learner: $0.verification.learner ?? "") }
    }

    package var line: String {
        let names = files.map { "\($0.file) (\($0.learner))" }.joined(separator: ", ")
        let what = inputs == 1 ? "The same input" : "The same \(inputs) inputs"
        return sameTimes
            ? "\(what) at the same times, probably copies of one file: \(names)."
            : "\(what) in the same order, at different times: \(names)."
    }
}
