import Classroom
import Grading
import LabEngine
import LabHosting
import Storage
import Wording

/// What ending a class now would cut short, freeze or reveal.
struct EndWarnings {
    private let request: ClassRequest
    private let schedule: Schedule
    /// By lab, as they would be after the end.
    private let answers: [String: [WrittenAnswer]]
    /// By column, how many learners will have missed it only because the class ends.
    private var newlyMissed: [String: Int] = [:]

    init(_ request: ClassRequest) throws {
        self.request = request
        schedule = try request.classes.schedule(of: request.labClass)
        let ended: Schedule = schedule.ending(at: request.now)
        let work = try StoredWork(of: request.labClass.id, in: request.classes)
        answers = Dictionary(grouping: try request.grader.answers(in: work, ended, now: request.now + 1), by: \.key.lab)
        let before = try ClassGrades(work, in: schedule, by: request.grader, now: request.now)
        let after = try ClassGrades(work, in: ended, by: request.grader, now: request.now)
        for (old, new) in zip(before.missedLabs, after.missedLabs) {
            for column in new.subtracting(old) { newlyMissed[column, default: 0] += 1 }
        }
    }

    func all() throws -> [String] {
        let warnings: [String] =
            schedule.orderedExams.flatMap(warnings(about:)) + (try missedWork())
            + schedule.labs.union(answers.keys).sorted().flatMap(warnings(about:))
        guard try request.classes.passbackReport(of: request.labClass.id).hasUnsentGrades else { return warnings }
        return warnings + [
            "Some grades have not reached the learning platform yet. If you end the class now, they will not be sent."
        ]
    }

    private func missedWork() throws -> [String] {
        let hasPlatform: Bool = try request.classes.platform(of: request.labClass.id) != nil
        let unsent: String = hasPlatform ? " These zeros are not sent to the learning platform." : ""
        return newlyMissed.sorted { $0.key < $1.key }.map { column, count in
            let title = "\u{201C}\(request.catalogue.title(of: column, in: schedule))\u{201D}"
            return "\(title) will close early, and \(counted(count, "learner")) without a grade will get 0.\(unsent)"
        }
    }

    private func warnings(about exam: Exam) -> [String] {
        let title = "\u{201C}\(request.catalogue.title(of: exam.id, in: schedule))\u{201D}"
        let sitting = schedule.sittings(of: exam).values.count { $0.isRunning(now: request.now) }
        var warnings: [String] = []
        if sitting > 0 {
            let learners: String = counted(sitting, "learner is", plural: "learners are")
            warnings.append("\(learners) sitting the exam \(title), and will lose the time that is left.")
        }
        if schedule.rules(of: exam.id)?.solutions == .afterClose, request.now <= schedule.lastClose(of: exam.id) ?? .min
        {
            warnings.append("The exam \(title) will close, which releases its solutions.")
        }
        if let rules = schedule.rules(of: exam.id), rules.checksPerStep != nil, rules.solutions == .withheld,
            !schedule.sittings(of: exam).isEmpty
        {
            warnings.append(
                "The exam \(title) is not released. Neither learners nor a learning platform will get its grades.")
        }
        return warnings
    }

    private func warnings(about lab: String) -> [String] {
        let title = "\u{201C}\(request.catalogue.title(ofLab: lab))\u{201D}"
        let (rules, written) = (schedule.assignments[lab] ?? Assignment(), answers[lab] ?? [])
        var warnings: [String] = []
        if case let ungraded = written.count(where: \.awaitsGrade), ungraded > 0 {
            let answers: String = counted(ungraded, "written answer")
            warnings.append(
                "\(title) has \(answers) without a grade, which will count as 0 unless you reopen the class.")
        }
        if rules.withholdsWrittenPoints, written.contains(where: { $0.grade != nil }) {
            warnings.append(
                "The written points of \(title) are not released. Neither learners nor a learning platform will get them."
            )
        }
        return warnings
    }
}
