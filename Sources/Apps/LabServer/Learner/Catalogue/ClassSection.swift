import Classroom
import LabFormat
import LabHosting
import Storage

/// The labs that a class has chosen or given a deadline, with one learner's progress.
struct ClassSection {
    let labClass: LabClass
    /// The earliest deadline first.
    let labs: [ListedLab]

    /// - Parameter listed: All labs in the recommended order. One that is in several courses appears several times.
    init(_ scheduled: ScheduledClass, person: PersonID, listed: [ListedLab], clock: Int64) {
        labClass = scheduled.membership.labClass
        let (schedule, dates) = (scheduled.schedule, ClassDate(timeZone: labClass.timeZone))
        var remaining = schedule.hasAllLabs ? Set(schedule.deadlines.keys) : schedule.labs
        let chosen = listed.filter { remaining.remove($0.id) != nil }.map { lab -> ListedLab in
            let due = schedule.deadline(of: lab.id, for: person).map { seconds in
                ListedLab.Due(
                    seconds: seconds, text: dates.text(seconds), isExtended: seconds != schedule.deadlines[lab.id],
                    hasPassed: clock > seconds)
            }
            return lab.assigned(due: due)
        }
        labs = chosen.sorted { $0.due?.seconds ?? .max < $1.due?.seconds ?? .max }
    }

    var asCourse: CourseSection { CourseSection(name: labClass.name, labs: labs) }

    /// A lab that can still be finished in time comes before one that is overdue.
    func next(after id: String?) -> ListedLab? {
        let open = labs.filter { $0.id != id && !$0.isDone }
        return open.first { !$0.isOverdue } ?? open.first
    }
}

extension CourseSection {
    /// The labs that a class has assigned look the same here as in its own section.
    func showing(assigned: [ListedLab]) -> CourseSection {
        let shown = labs.map { lab in assigned.first { $0.id == lab.id }.map { lab.assigned(due: $0.due) } ?? lab }
        return CourseSection(course: course, name: name, labs: shown)
    }
}

extension ListedLab {
    /// The instructor's choice outranks a course's prerequisites, which may not even be in the class.
    fileprivate func assigned(due: Due?) -> ListedLab {
        var lab = self
        lab.due = due
        if !requires.isEmpty { (lab.requires, lab.address.course) = ([], "") }
        return lab
    }
}
