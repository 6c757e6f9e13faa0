package import LabEngine

/// How an attempt came to a class.
package enum AttemptOrigin: String, Sendable {
    /// It was started in the class, or outside of any class.
    case regular
    /// It was started in the class, under the rules of an exam.
    case exam
    /// It belongs to another class, or was started after this one had ended.
    case other
}

/// The assignment in which a lab is opened. Only its own attempts are continued, and a new attempt is added to it.
package struct AttemptScope: Sendable, Hashable, Codable {
    /// The scope for a lab that none of the learner's classes has. It excludes exams, and classes that have ended or
    /// that the learner has left.
    package static let unassigned = AttemptScope(classID: nil, isExam: false)

    let classID: ClassID?
    private let isExam: Bool
    package var limit: AttemptLimit?
    /// How a new attempt in an exam is scored.
    package var scoring: Scoring?

    /// - Parameter isExam: Whether to leave out the attempts that were not started under the rules of an exam.
    package init(classID: ClassID?, isExam: Bool, limit: AttemptLimit? = nil) {
        (self.classID, self.isExam, self.limit) = (classID, isExam, limit)
    }

    package func includes(_ origin: AttemptOrigin) -> Bool { origins.contains(origin) }

    /// The origin that a new attempt gets.
    var origin: AttemptOrigin { isExam ? .exam : .regular }

    private var origins: [AttemptOrigin] { isExam ? [.exam] : [.regular, .exam] }

    /// An SQL condition on the table `attempt`, with the argument `:class`.
    var condition: String {
        guard classID != nil else {
            return """
                NOT lost_class AND NOT EXISTS (SELECT 1 FROM class_attempt JOIN class ON class.id = class_attempt.class
                    WHERE class_attempt.attempt = attempt.id AND class_attempt.origin <> 'other'
                    AND (class_attempt.origin = 'exam' OR ended IS NOT NULL OR NOT EXISTS (
                        SELECT 1 FROM member JOIN learner AS owner USING (person)
                        WHERE member.class = class.id AND owner.id = attempt.learner)))
                """
        }
        let names: String = origins.map { "'\($0.rawValue)'" }.joined(separator: ", ")
        return """
            EXISTS (SELECT 1 FROM class_attempt
                WHERE class_attempt.attempt = attempt.id AND class = :class AND class_attempt.origin IN (\(names)))
            """
    }
}
