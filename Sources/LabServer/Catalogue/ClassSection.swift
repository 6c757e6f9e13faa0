import Classroom
import LabFormat
import LabHosting
import Progress

/// The labs that a class has chosen or given a deadline, with one learner's progress.
struct ClassSection {
    let labClass: LabClass
    /// The earliest deadline first.
    let labs: [ListedLab]

    /// - Parameter listed: All labs in the recommended order. One that is in several courses appears several times.
    init(_ scheduled: ScheduledClass, person: Int64, listed: [ListedLab], clock: Int64) {
        labClass = scheduled.membership.labClass
        let (schedule, dates) = (scheduled.schedule, ClassDate(timeZone: labClass.timeZone))
        var remaining = schedule.hasAllLabs ? Set(schedule.deadlines.keys) : schedule.labs
        let chosen = listed.filter { remaining.remove($0.id) != nil }.map { lab -> ListedLab in
            var lab = lab
            // The instructor's choice outranks a course's prerequisites, which may not even be in the class.
            if !lab.requires.isEmpty { (lab.requires, lab.address.course) = ([], "") }
            lab.due = schedule.deadline(of: lab.id, for: person).map { seconds in
                ListedLab.Due(
                    seconds: seconds, text: dates.text(seconds), isExtended: seconds != schedule.deadlines[lab.id],
                    hasPassed: clock > seconds)
            }
            return lab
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
