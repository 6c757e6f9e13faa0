import Classroom
import LabEngine
import Storage

/// The work in a store without classes, which was used only from a terminal or by an earlier version.
struct StoredAttempts: WorkSource {
    private let store: DataStore
    private let location: StoreLocation
    private let attempts: [SavedAttempt]
    /// Current names, by `SavedAttempt.owner`.
    private let names: [String: String]
    private let context: StoredContext

    init(in store: DataStore, at location: StoreLocation) throws {
        (self.store, self.location) = (store, location)
        attempts = try store.summaries().filter { $0.attempt.header.isGraded && $0.inputs > 0 }.map(\.attempt)
        var names = Dictionary(uniqueKeysWithValues: try store.learners().map { ($0.id, $0.name) })
        names[SessionIdentity.unnamed] = try store.claimant().map { names[$0] ?? $0 }
        self.names = names
        context = try StoredContext(store)
    }

    var count: Int { attempts.count }
    var inputs: [SubmittedFile] { WorkSources.files(of: location) }
    var remarks: [String] { [] }

    func verify(with grader: Grader, by rules: VerifyRules, progress: @Sendable (Int) -> Void) -> VerifiedBatch {
        let chosen = attempts.filter { $0.header.lab == rules.lab ?? $0.header.lab }
        let results = grader.map(chosen, progress: progress) { attempt, grade in
            let name = names[attempt.owner] ?? attempt.owner
            let file = SubmittedFile(attempt, named: location.description, in: store)
            let replayed = grade(file.applying(rules, owner: name))
            return context.completing(replayed, of: attempt).attributed(to: name)
        }
        return VerifiedBatch(results, rules: rules)
    }

    func notStarted(_ batch: VerifiedBatch, roster: Roster?) throws -> [String]? {
        var gradebook = SubmittedGrades(batch.results).gradebook
        let idle = Set(names.values).subtracting(gradebook.rows.map(\.name))
        gradebook.rows += idle.map { Gradebook.Row(id: $0, name: $0, scores: [:]) }
        return gradebook.notStarted(on: roster)
    }
}

extension VerifiedFile {
    /// The verdict under the current name of the person whose work it is.
    func attributed(to name: String) -> VerifiedFile {
        var result = self
        let recorded = verification.recordedAs ?? verification.learner
        result.verification.recordedAs = recorded == name ? nil : recorded
        result.verification.learner = name
        result.isStored = true
        return result
    }
}
