import Classroom
import Storage

extension ClassGrades {
    /// By person and lab. A date that had passed before the class existed, as in a copied course, causes no zero.
    func scores(now: Int64) -> [PersonID: [String: GradeToSend]] {
        let created: Int64 = schedule.labClass.created
        var scores: [PersonID: [String: GradeToSend]] = [:]
        for (row, missed) in zip(rows, missedLabs) {
            let person = row.member.person.id
            for (lab, grade) in row.grades {
                scores[person, default: [:]][lab] = grade.score(
                    now: now, classCreated: created, platformDue: schedule.platformDue(of: lab, for: person))
            }
            for lab in labs where missed.contains(lab.id) {
                guard let closes = schedule.cutoffs(of: lab.id, for: person).closes, closes >= created else { continue }
                scores[person, default: [:]][lab.id] = GradeToSend(points: 0, maxPoints: lab.maxPoints, reached: nil)
            }
            for exam in schedule.exams.keys where schedule.withholdsScore(in: exam, of: person, now: now) {
                scores[person]?[exam] = nil
            }
        }
        return scores
    }

    /// The first time at which a grade may change without an input.
    func nextChange(after now: Int64) -> Int64? {
        let cutoffs = rows.flatMap { row in
            labs.map { row.grades[$0.id]?.cutoffs ?? schedule.cutoffs(of: $0.id, for: row.member.person.id) }
        }
        let clocks = schedule.exams.values.flatMap { schedule.sittings(of: $0).values.map(\.cutoffs) }
        return (cutoffs + clocks).flatMap { [$0.due, $0.closes] }.compactMap(\.self).filter { $0 >= now }.min().map {
            $0 + 1
        }
    }
}

extension LabGrade {
    /// Nil if the platform should have no grade. A zero is not sent until the lab is due, because the learner may still
    /// be working.
    fileprivate func score(now: Int64, classCreated: Int64, platformDue: Int64?) -> GradeToSend? {
        guard let points else {
            // If the server was started without the lab's folder, work can look like a modified copy. A maximum of
            // zero leaves the platform's grade unchanged.
            return hasModifiedCopy && !isExcused ? GradeToSend(points: 0, maxPoints: 0, reached: nil) : nil
        }
        let dates: [Int64] = [cutoffs.due, cutoffs.closes].compactMap(\.self)
        let isDue: Bool = dates.contains { $0 >= classCreated && $0 < now }
        guard points > 0 || override != nil || isDue else { return nil }
        guard points > 0 || workPoints != nil else { return GradeToSend(points: 0, maxPoints: maximum, reached: nil) }
        // With a due date, the points already reflect late work and extensions. A later time would make Canvas deduct
        // its own penalty too.
        let reached = labGrades.compactMap(\.work?.reached).max()
        let onTime = cutoffs.due.map { min(reached ?? now, platformDue ?? $0) }
        return GradeToSend(points: points, maxPoints: maximum, reached: onTime ?? reached)
    }
}
