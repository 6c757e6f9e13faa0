import Classroom
import Storage

extension Enrolment {
    /// In the time zone of the class.
    var deadlineText: String? { deadline.map(ClassDate(timeZone: timeZone).text) }

    var isOverdue: Bool { deadline.map { WallTime.now() > $0 } ?? false }
}
