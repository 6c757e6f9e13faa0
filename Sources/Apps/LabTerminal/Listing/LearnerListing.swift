package import Storage
import Wording

/// The learners of a store, with the ids that tell apart those who share a name.
package struct LearnerListing {
    private let learners: [SavedLearner]
    private let byName: [String: [SavedLearner]]

    package init(_ learners: [SavedLearner]) {
        self.learners = learners
        byName = Dictionary(grouping: learners) { LearnerName.key($0.name) }
    }

    /// For JSON. Scripts can pass each `id` to `--learner`.
    package var records: [SavedLearner] {
        learners.map { learner in
            var record = learner
            record.id = id(of: learner, insteadOf: learner.id) ?? learner.id
            return record
        }
    }

    package var lines: [String] {
        learners.map { learner in
            let columns = [
                learner.name, counted(learner.attempts, "attempt"), id(of: learner, insteadOf: learner.name),
            ]
            return columns.compactMap(\.self).joined(separator: "  ")
        }
    }

    /// The learner's id if the name is ambiguous, and otherwise nil.
    private func id(of learner: SavedLearner, insteadOf name: String) -> String? {
        let isShared = byName[LearnerName.key(name)]?.contains { $0.person != learner.person } ?? false
        return isShared ? DataStore.argument(id: learner.person) : nil
    }
}
