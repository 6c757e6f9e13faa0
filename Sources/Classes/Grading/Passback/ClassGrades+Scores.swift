import Classroom
import Storage

extension ClassGrades {
    /// By person and lab.
    func scores(now: Int64) -> [PersonID: [String: GradeToSend]] {
        Dictionary(
            uniqueKeysWithValues: rows.map { ($0.member.person.id, $0.grades.compactMapValues { $0.score(now: now) }) })
    }

    /// The first time at which a grade may change without an input.
    func nextChange(after now: Int64) -> Int64? {
        let cutoffs: [Int64] = rows.flatMap(\.grades.values).flatMap { [$0.cutoffs.due, $0.cutoffs.closes] }.compactMap(
            \.self)
        return cutoffs.filter { $0 >= now }.min().map { $0 + 1 }
    }
}

extension LabGrade {
    /// An initial score of zero is not sent until the lab is due, because platforms treat any score as a submission.
    fileprivate func score(now: Int64) -> GradeToSend? {
        guard let points else {
            // If the server was started without the lab's folder, all work looks like a modified copy. A maximum of
            // zero leaves the platform's grade unchanged.
            return isExcused || hasModifiedCopy ? GradeToSend(points: 0, maxPoints: 0, reached: nil) : nil
        }
        guard points > 0 || override != nil || now > cutoffs.due ?? .max else { return nil }
        return GradeToSend(points: points, maxPoints: maximum, reached: work?.reached)
    }
}
