import LabEngine
import Storage
package import SystemIO

/// The deadlines of `--due`, and the extensions of `--extension`.
package struct Deadlines: Sendable, Hashable, Codable {
    /// Nil stands for all labs.
    private var byLab: [String?: DueDate] = [:]
    private var extensions: [Extension] = []

    private struct Extension: Hashable, Codable {
        let learner: String
        let key: String
        let lab: String?
        let date: DueDate
    }

    package init() {}

    /// - Parameters:
    ///   - due: Each is `LAB=DATE`, or `DATE` for all other labs.
    ///   - extensions: Each is `NAME=LAB=DATE`, or `NAME=DATE` for all labs.
    package init(due: [String], extensions: [String] = []) throws(PlainError) {
        let date = { (text: String, option: String) throws(PlainError) -> DueDate in
            do throws(PlainError) {
                return try DueDate(text)
            } catch {
                throw PlainError("\(option) \(error.message)")
            }
        }
        for text in due {
            let (lab, value) = splitAssignment(text)
            byLab[lab] = try date(value, "--due")
        }
        for text in extensions {
            guard case (let learner?, let rest) = splitAssignment(text) else {
                throw PlainError("--extension \"\(text)\" is not valid. Use NAME=DATE or NAME=LAB=DATE.")
            }
            let (lab, value) = splitAssignment(rest)
            self.extensions.append(
                Extension(
                    learner: learner, key: LearnerName.key(learner), lab: lab, date: try date(value, "--extension")))
        }
    }

    /// In seconds since 1970. An extension never shortens the time.
    package func deadline(of lab: String, for learner: String) -> Int64? {
        due(of: lab).map { max($0, latestExtension(of: lab, for: learner) ?? $0) }
    }

    func due(of lab: String) -> Int64? { (byLab[lab] ?? byLab[nil])?.seconds }

    func latestExtension(of lab: String, for learner: String) -> Int64? {
        guard !extensions.isEmpty else { return nil }
        let key = LearnerName.key(learner)
        return extensions.filter { $0.key == key && ($0.lab ?? lab) == lab }.map(\.date.seconds).max()
    }

    /// How each date was understood, and the labs and learners that are not in the results.
    func remarks(on results: [VerifiedFile]) -> [String] {
        let labs = Set(results.compactMap(\.verification.lab))
        let learners = Set(results.compactMap(\.verification.learner).map(LearnerName.key))
        let due = byLab.sorted { $0.key ?? "" < $1.key ?? "" }.map { lab, date in
            "Deadline\(lab.map { " for \($0)" } ?? ""): \(date.text)."
        }
        let extended = extensions.map {
            "Extension for \($0.learner)\($0.lab.map { " in \($0)" } ?? ""): \($0.date.text)."
        }
        let unknownLabs = Set(byLab.keys.compactMap(\.self) + extensions.compactMap(\.lab)).subtracting(labs)
        let unknownLearners = extensions.filter { !learners.contains($0.key) }.map(\.learner)
        return due + extended
            + remark("These dates had no effect, because no work matches", unknownLabs.sorted() + unknownLearners)
    }
}
