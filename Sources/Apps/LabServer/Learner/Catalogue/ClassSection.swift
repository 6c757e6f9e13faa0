import Classroom
import Grading
import LabEngine
import LabFormat
import LabHosting
import Storage

/// The assignments of a class, with one learner's progress and grades in them.
struct ClassSection {
    let labClass: LabClass
    /// See `Schedule.hasAllLabs`.
    let hasAllLabs: Bool
    /// The labs that the class has chosen or given a due date, earliest due date first.
    let labs: [ListedLab]
    /// The earliest first.
    let exams: [ExamCard]
    /// All labs of the class, by id.
    fileprivate let all: [String: ListedLab]

    /// - Parameters:
    ///   - classes: All classes of the person.
    ///   - listed: All labs in the recommended order. One that is in several courses appears several times.
    init(
        _ scheduled: ScheduledClass, among classes: [ScheduledClass], person: Person, listed: [ListedLab],
        provider: LabProvider, now: Int64
    ) throws {
        labClass = scheduled.labClass
        hasAllLabs = scheduled.schedule.hasAllLabs
        let (schedule, dates, catalogue) = (
            scheduled.schedule, ClassDate(timeZone: labClass.timeZone), provider.catalogue()
        )
        let work = try StoredWork(of: labClass.id, in: ClassStore(provider.store), people: [person.id])
            .visibleToLearners(in: scheduled.completeSchedule)
        let grader = try provider.grader(for: schedule)
        let complete = scheduled.completeSchedule
        let grades: [String: LabGrade] = try grader.grades(for: work, in: complete, now: now)[person.id] ?? [:]
        let columns = try grader.columnGrades(of: person.id, from: grades, in: complete, now: now)
        exams = scheduled.exams.map {
            ExamCard(
                sitting: $0, title: grader.title(of: $0.exam.id, in: complete),
                grade: complete.withholdsPoints(of: $0, now: now) ? nil : columns[$0.exam.id], now: now)
        }
        var (all, order): ([String: ListedLab], [String]) = ([:], [])
        for var lab in listed where all[lab.id] == nil {
            guard let rules = schedule.assignment(of: lab.id), let source = catalogue.labs[lab.id] else { continue }
            let cutoffs: Cutoffs = grades[lab.id]?.cutoffs ?? schedule.cutoffs(of: lab.id, for: person.id)
            let isWithheld = scheduled.exams.contains {
                $0.exam.id == rules.exam && complete.withholdsPoints(of: $0, now: now)
            }
            let grade = isWithheld ? nil : grades[lab.id]
            var assigned = ListedLab.Assigned(
                rules, cutoffs: cutoffs, grade: rules.isGraded ? grade : nil, dates: dates, now: now)
            assigned.isChosen = !rules.isImplicit || cutoffs.due != nil || rules.opens != nil
            assigned.isOpen = assigned.isOpen && !scheduled.hasEnded
            assigned.hasClassEnded = scheduled.hasEnded
            lab.address.classID = scheduled.hasEnded || classes.assigning(lab.id).count > 1 ? labClass.id : nil
            if let mode = rules.gradedModes(of: source).first, !rules.modes.contains(lab.address.mode) {
                (lab.address.mode, lab.address.course) = (mode, "")
            }
            if scheduled.membership.role == .learner {
                let scope = AttemptScope(classID: labClass.id, isExam: rules.isExam)
                let graded = work.attempts.filter { $0.attempt.header.lab == lab.id && $0.isGradedWork }
                assigned.attempts = Set(graded.filter { scope.includes($0.origin) }.map(\.attempt.id))
                let own = graded.filter { scope.includes($0.origin) || $0.isAccepted }
                let omitted = rules.isGraded ? grades[lab.id]?.attemptsAgainstRules.map(\.id) ?? [] : []
                lab.setProgress(
                    in: source,
                    attempts: own.filter { !isWithheld && !omitted.contains($0.attempt.id) }.map {
                        AttemptSummary(attempt: $0.attempt, status: $0.status)
                    })
            }
            if rules.isGraded { lab.addWrittenPoints(of: source, grade: grade) }
            lab.assigned = assigned
            lab.isOptional = false
            all[lab.id] = lab.unlockedIfChosen
            if assigned.isChosen, !rules.isExam || scheduled.exams.isEmpty { order.append(lab.id) }
        }
        self.all = all
        labs = order.compactMap { all[$0] }.sorted { $0.assigned?.due ?? .max < $1.assigned?.due ?? .max }
    }

    func hasAttempt(_ id: Int64, at lab: String) -> Bool { all[lab]?.assigned?.attempts?.contains(id) == true }

    var asCourse: CourseSection { CourseSection(name: labClass.name, labs: labs) }

    /// A lab that can still be finished in time comes before one that is overdue.
    func next(after id: String?) -> ListedLab? {
        let open = labs.filter { $0.id != id && !$0.isDone && $0.assigned?.isOpen == true }
        return open.first { !$0.isOverdue } ?? open.first
    }
}

extension [ClassSection] {
    /// The lab as assigned by the first class that has it. Classes that have ended are ignored.
    func assigned(_ id: String) -> ListedLab? {
        lazy.filter { $0.labClass.ended == nil }.compactMap { $0.all[id] }.first
    }
}

extension CourseSection {
    /// The labs that a class has assigned look the same here as in its own section.
    func showing(_ classes: [ClassSection]) -> CourseSection {
        let shown: [ListedLab] = labs.map { lab in
            guard var assigned = classes.assigned(lab.id) else { return lab }
            if assigned.address.mode == lab.address.mode { assigned.address.course = lab.address.course }
            (assigned.requires, assigned.address.classID) = (lab.requires, nil)
            assigned.isOptional = lab.isOptional
            return assigned.unlockedIfChosen
        }
        return CourseSection(course: course, name: name, labs: shown)
    }
}

extension ListedLab {
    /// The instructor's choice overrides a course's prerequisites, which may not even be in the class.
    fileprivate var unlockedIfChosen: ListedLab {
        var lab = self
        if assigned?.isChosen == true, !requires.isEmpty { (lab.requires, lab.address.course) = ([], "") }
        return lab
    }
}
