import Classroom
import Storage

extension Enrolment {
    /// In the time zone of the class.
    var deadlineText: String? { deadline.map(ClassDate(timeZone: timeZone).text) }

    var isOverdue: Bool { deadline.map { PersistedSession.now() > $0 } ?? false }
}
