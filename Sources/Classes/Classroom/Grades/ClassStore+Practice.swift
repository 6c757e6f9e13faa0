import LabEngine
package import LabFormat
import SQLDatabase
package import Storage

/// While a learner can earn points in a lab, its demo and practice open only once they have finished it. Their later
/// attempts then add no points.
extension ClassStore {
    package static let practiceRefusal = "This lab is graded, so its demo and practice open once you have finished it."
    package static let practiceWarning = "After the demo or practice, further attempts cannot raise your grade."

    /// Records the first use of the demo or practice. Returns false if the learner has not finished the lab.
    ///
    /// - Parameter classIDs: See `LabAccess.classesLimitingPractice`.
    package func startPractice(of lab: Lab, by person: Person, in classIDs: [ClassID], clock: Int64) throws(StoreError)
        -> Bool
    {
        let new = try progress.read { db in
            let query = """
                SELECT class FROM practice_start JOIN assignment USING (class, lab)
                WHERE person = ? AND lab = ? AND started >= graded_since
                """
            return Set(classIDs).subtracting(try ClassID.fetchAll(db, sql: query, arguments: [person.id, lab.id]))
        }
        if new.isEmpty { return true }
        let hasFinished = try progress.summaries(learner: person.learner, lab: lab.id).contains { summary in
            guard summary.attempt.header.isGraded, let mode = Mode(rawValue: summary.attempt.header.mode) else {
                return false
            }
            return summary.status.endedSteps >= lab.steps(in: mode).count
        }
        guard hasFinished else { return false }
        try progress.write { db in
            for classID in new {
                try Self.replaceRow(
                    in: "practice_start", ["class": classID, "person": person.id, "lab": lab.id],
                    with: ["started": clock], db)
            }
        }
        return true
    }

    /// When each member first used the demo or practice of a lab in which they could still earn points.
    package func practiceStarts(in classID: ClassID, people: [PersonID]?) throws(StoreError) -> [PersonID: [String:
        Int64]]
    {
        try times(in: "SELECT person, lab, started FROM practice_start", of: classID, people: people)
    }
}
