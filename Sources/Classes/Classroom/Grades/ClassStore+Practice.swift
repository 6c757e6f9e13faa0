import LabEngine
package import LabFormat
import SQLDatabase
package import Storage

/// While a learner can earn points in a lab, its demo and practice open only once they have finished it. What they
/// earn after using either does not count, even if the lab had closed and gets a later date.
extension ClassStore {
    package static let practiceRefusal = "This lab is graded, so its demo and practice open once you have finished it."
    package static let practiceWarning = "After the demo or practice, further attempts cannot raise your grade."

    /// Records the first use of the demo or practice. Returns false if the learner has to finish the lab first.
    package func startPractice(of lab: Lab, by person: Person, with access: LabAccess, clock: Int64)
        throws(StoreError) -> Bool
    {
        let recorded: Set<ClassID> = try progress.read { db in
            let query = """
                SELECT class FROM practice_start JOIN assignment USING (class, lab)
                WHERE person = ? AND lab = ? AND started >= graded_since
                """
            return Set(try ClassID.fetchAll(db, sql: query, arguments: [person.id, lab.id]))
        }
        let new: [ClassID: Int64] = access.homeworkCloses.filter { !recorded.contains($0.key) }
        if new.isEmpty { return true }
        if new.values.contains(where: { clock <= $0 }), try !hasFinished(lab, by: person) { return false }
        try progress.write { db in
            for classID in new.keys {
                try Self.replaceRow(
                    in: "practice_start", ["class": classID, "person": person.id, "lab": lab.id],
                    with: ["started": clock], db)
                try DataStore.markSchedulesChanged(of: classID, db)
            }
        }
        return true
    }

    private func hasFinished(_ lab: Lab, by person: Person) throws(StoreError) -> Bool {
        try progress.summaries(learner: person.learner, lab: lab.id).contains { summary in
            guard summary.attempt.header.isGraded, let mode = Mode(rawValue: summary.attempt.header.mode) else {
                return false
            }
            return summary.status.endedSteps >= lab.steps(in: mode).count
        }
    }
}
