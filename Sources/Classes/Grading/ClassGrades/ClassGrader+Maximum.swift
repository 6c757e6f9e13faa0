package import Classroom
import LabEngine
import LabFormat
import LabLibrary
package import Storage

extension ClassGrader {
    /// What the grades of an assignment are scaled to. It is stored the first time that it is needed, so that editing the
    /// lab changes no grade.
    ///
    /// If there is work by then, it is the largest maximum of the attempts that count, as in releases that stored none.
    package func maximum(of id: String, in schedule: Schedule, now: Int64) throws(StoreError) -> Double {
        let assignment: Assignment = schedule.assignments[id] ?? Assignment()
        if let stored = assignment.maxPoints { return stored }
        let work = try StoredWork(of: schedule.labClass.id, in: classes, lab: id)
        let played: Int? = try unscaledGrades(for: work, in: schedule, now: now).values.compactMap {
            $0[id]?.work?.possible
        }.max()
        guard let points = played.map(Double.init) ?? lab(id).map(assignment.maximum) else {
            // The server may have been started without the lab's folder, so nothing is stored.
            guard let header = work.attempts.last?.attempt.header else { return 0 }
            return try rules.playedLab(header).map(assignment.maximum) ?? 0
        }
        guard storesMaximums, points > 0 else { return points }
        // Grades can still be read from a store that cannot be written.
        return (try? classes.storeMaximum(points, of: id, in: schedule.labClass.id)) ?? points
    }
}
