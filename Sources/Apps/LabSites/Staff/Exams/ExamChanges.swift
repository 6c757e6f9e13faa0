import Classroom
import Grading
import Hummingbird
import LabHosting
import LabServer
import Storage
import Wording

/// What a change of a schedule does to its exams: the warnings to confirm first, and the lines for their timelines.
struct ExamChanges {
    let request: ClassRequest
    let old: Schedule
    let new: Schedule

    private var now: Int64 { request.now }

    /// The exams that exist before and after.
    private var kept: [(before: Exam, after: Exam)] {
        new.orderedExams.compactMap { after in old.exams[after.id].map { ($0, after) } }
    }

    /// Refuses a change that cannot be made now, and returns the warnings.
    func check() throws -> [String] {
        let released = kept.filter { !isReleased($0.before, in: old) && isReleased($0.after, in: new) }
        return try warnings + released.flatMap { try checkRelease(of: $0.after) } + checkOtherClasses()
    }

    /// The people whose adjustments change; nil stands for everybody.
    func adjusted(in exam: String) -> [PersonID?] {
        let people = [old, new].flatMap { $0.examAdjustments[exam, default: [:]].keys }
        return Set(people).filter { old[adjustmentsOf: $0, in: exam] != new[adjustmentsOf: $0, in: exam] }
    }

    private func checkRelease(of exam: Exam) throws -> [String] {
        let unrun = try request.classes.unrunEditors(in: request.labClass.id, exam: exam.id, now: now)
        var warnings: [String] = []
        if unrun > 0 {
            warnings.append(
                "The code left in the editors of \(counted(unrun, "attempt")) has not run yet, and may still change grades."
            )
        }
        let work = try StoredWork(of: exam.id, in: old, request.classes)
        let grades = try request.grader.grades(for: work, in: old, now: now).values.flatMap(\.values)
        if case let ungraded = grades.reduce(0, { $0 + $1.ungradedAnswers }), ungraded > 0 {
            warnings.append("\(counted(ungraded, "written answer is", plural: "written answers are")) not graded yet.")
        }
        let pending = try request.classes.members(of: request.labClass.id).labelledPeople.filter { person in
            let sitting = ExamSitting(exam, of: person.id, in: new)
            return new.examTimes[person.id]?[exam.id] != nil && now <= sitting.end
        }
        if !pending.isEmpty {
            warnings.append("A make-up or retake is still pending for \(listed(pending.map(\.name))).")
        }
        return warnings
    }

    private var warnings: [String] {
        let replaced = new.assignments.filter { $1.isExam && old.hasChosen($0) && old.assignments[$0]?.exam != $1.exam }
        return kept.flatMap(warnings)
            + replaced.keys.sorted().map {
                "\(quoted(lab: $0)) is assigned already. Its rules will be replaced, and the work so far will not count."
            }
    }

    /// Refuses an exam that would lock another class out of its graded work, and returns a warning for each assignment
    /// that another class's exam locks.
    private func checkOtherClasses() throws -> [String] {
        var warnings: [String] = []
        for (lab, rules) in new.assignments.sorted(by: { $0.key < $1.key }) where rules != old.assignments[lab] {
            let isBundled = request.catalogue.bundledLabs.contains(lab)
            if let lock = ExamLock(on: lab, isBundled: isBundled, in: new) {
                guard lock != ExamLock(on: lab, isBundled: isBundled, in: old),
                    try request.classes.blocksGradedWork(lock, on: lab, now: now)
                else { continue }
                throw SiteError(
                    .conflict, "\(quoted(lab: lab)): Another class has it as graded work while the exam would lock it.")
            }
            let locks = try request.classes.examLocks(on: lab, in: request.labs.library)
            if let lock = locks.first(where: { $0.blocksGradedWork(on: lab, in: new, now: now) }) {
                let end = request.dates.text(min(lock.period.upperBound, ClassDate.lastDeadline))
                warnings.append(
                    "\(quoted(lab: lab)) is in another class's exam, which locks it for a time that ends on \(end).")
            }
        }
        return warnings
    }

    private func warnings(from before: Exam, to after: Exam) -> [String] {
        let title = "\u{201C}\(request.catalogue.title(of: after.id, in: new))\u{201D}"
        let sittings = old.sittings(of: before)
        var warnings: [String] = []
        for lab in old.labs(in: before.id) where new.column(of: lab) != after.id && !sittings.isEmpty {
            warnings.append(
                "\(counted(sittings.count, "learner has", plural: "learners have")) started \(title). Their work on \(quoted(lab: lab)) will not count."
            )
        }
        let shortened = new.sittings(of: after).count { person, sitting in
            sittings[person].map { $0.isRunning(now: now) && sitting.end < $0.end } ?? false
        }
        if shortened > 0 {
            warnings.append(
                "\(counted(shortened, "learner is", plural: "learners are")) sitting \(title), and will lose time.")
        }
        if !sittings.isEmpty, case let opens = new.rules(of: after.id)?.opens ?? .min,
            opens > max(now, old.rules(of: before.id)?.opens ?? .min)
        {
            warnings.append("Those who have started \(title) need a retake to sit it on the new date.")
        }
        if before.startCode != nil, after.startCode == nil, isOpen(after, in: new) {
            warnings.append("Learners will be able to start \(title) from anywhere, without a code.")
        }
        if now < old.rules(of: before.id)?.opens ?? .min, now >= new.rules(of: after.id)?.opens ?? .min {
            warnings.append("The exam \(title) will open at once.")
        }
        if isReleased(before, in: old) {
            if isReleased(after, in: new), isOpen(after, in: new), !isOpen(before, in: old) {
                warnings.append("\(title) has been released, so others can pass its solutions on.")
            }
        } else if isReleased(after, in: new), isOpen(after, in: new) {
            warnings.append("\(title) has not closed for everybody. Those who have sat it can pass its solutions on.")
        } else if isOpen(after, in: new), new.labs(in: after.id).contains(where: releasesWrittenPoints) {
            warnings.append("\(title) has not closed for everybody. Those who have sat it can pass your comments on.")
        }
        return warnings
    }

    private func releasesWrittenPoints(of lab: String) -> Bool {
        guard let before = old.assignments[lab], let after = new.assignments[lab] else { return false }
        return before.withholdsWrittenPoints && !after.withholdsWrittenPoints
    }

    private func isReleased(_ exam: Exam, in schedule: Schedule) -> Bool {
        now > schedule.solutionsWithheldUntil(for: schedule.labs(in: exam.id).first ?? exam.id) ?? .min
    }

    private func isOpen(_ exam: Exam, in schedule: Schedule) -> Bool { now <= schedule.lastClose(of: exam.id) ?? .max }

    private func quoted(lab: String) -> String { "\u{201C}\(request.catalogue.title(ofLab: lab))\u{201D}" }

    func events(reason: String) -> [ExamEvent] {
        kept.flatMap { before, after -> [ExamEvent] in
            let id = after.id
            let changes = zip(facts(of: before, in: old), facts(of: after, in: new)).filter { $0 != $1 }.map(\.1)
            var events =
                changes.isEmpty
                ? [] : [ExamEvent(exam: id, person: nil, text: "\(reason): \(changes.joined(separator: "; "))")]
            let people = [old, new].flatMap { Array($0.examTimes.keys) + $0.allowances.keys + $0.examStarts.keys }
            let adjusted = adjusted(in: id)
            if adjusted.contains(nil) { events.append(ExamEvent(exam: id, person: nil, text: reason)) }
            for person in Set(people.filter { hasOwnChange($0, in: id) } + adjusted.compactMap(\.self)).sorted() {
                let end = exactText(ExamSitting(after, of: person, in: new).end)
                events.append(ExamEvent(exam: id, person: person, text: "\(reason): ends at \(end)"))
            }
            return events
        }
    }

    private func hasOwnChange(_ person: PersonID, in exam: String) -> Bool {
        old.examTimes[person]?[exam] != new.examTimes[person]?[exam]
            || old.examStarts[person]?[exam] != new.examStarts[person]?[exam]
            || old.allowances[person]?.extraPercent ?? 0 != new.allowances[person]?.extraPercent ?? 0
    }

    /// The same facts in the same order for every exam.
    private func facts(of exam: Exam, in schedule: Schedule) -> [String] {
        let rules = schedule.rules(of: exam.id) ?? Assignment()
        let parts = schedule.labs(in: exam.id).map {
            "\(quoted(lab: $0)) (\(Points.counted(schedule.assignments[$0]?.maxPoints ?? 0)))"
        }
        return [
            "opens \(request.dates.text(rules.opens ?? 0))", "closes \(request.dates.text(rules.due ?? 0))",
            rules.minutes.map { counted($0, "minute") } ?? "no time limit", listed(parts),
            exam.startCode == nil ? "no start code" : "with a start code",
            rules.solutions == .open ? "learners can review their work" : "not released",
        ]
    }

    private func exactText(_ time: Int64) -> String { "\(request.dates.day(time)) \(request.dates.exactTime(time))" }
}
