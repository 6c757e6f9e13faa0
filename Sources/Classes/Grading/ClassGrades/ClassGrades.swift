package import Classroom
import LabEngine
package import LabFormat
package import LabLibrary
package import Storage

/// The grades of a class, from the stored status of its attempts and the results of its uploads. Nothing is replayed.
package struct ClassGrades: Sendable {
    package struct Column: Sendable, Hashable {
        /// The lab's id.
        package let id: String
        package let title: String
        package let maxPoints: Int
        /// Without extensions, in seconds since 1970.
        package let deadline: Int64?
        /// Whether anybody has work that counts.
        package let hasWork: Bool
    }

    package struct Row: Sendable {
        package let member: Member
        /// By lab; without the labs that the learner has not started.
        package let grades: [String: LabGrade]

        package var total: Int { grades.values.reduce(0) { $0 + ($1.work?.points ?? 0) } }
    }

    /// A class with all labs only lists those that have work or a deadline.
    package let labs: [Column]
    /// The learners, sorted by name.
    package let rows: [Row]
    package let schedule: Schedule
    /// Also those that do not count.
    package let uploads: [Upload]
    /// How many attempts and accepted uploads did not replay when the class was verified, whether or not they are the best ones.
    package let differingAttempts: Int

    package var maxTotal: Int { labs.reduce(0) { $0 + $1.maxPoints } }

    /// The ids of its rows are those of the people.
    package var gradebook: Gradebook {
        Gradebook(
            labs: labs.map { Gradebook.Lab(id: $0.id, title: $0.title, maxPoints: $0.maxPoints) },
            rows: rows.map { row in
                let scores = row.grades.compactMapValues { grade in
                    grade.work.map { Gradebook.Score(points: $0.points, of: $0.maxPoints) }
                }
                let member = row.member
                return Gradebook.Row(
                    id: String(member.person.id), name: member.person.name, rosterKey: member.rosterKey, scores: scores)
            })
    }

    /// - Parameters:
    ///   - library: The labs in the order of the columns. Other labs follow, sorted by id.
    ///   - people: Limits the result to these learners.
    ///   - deadline: Gets a lab, a member and their deadline in the class, and returns the one to apply.
    package init(
        of labClass: LabClass, in classes: ClassStore, rules: CourseRules, library: [Lab] = [],
        people: [PersonID]? = nil,
        deadline: (String, Member, Int64?) -> Int64? = { $2 }
    ) throws(ProgressError) {
        let schedule = try classes.schedule(of: labClass)
        var work = try StoredWork(of: labClass, schedule, in: classes, rules: rules, people: people)
        uploads = try classes.uploads(in: labClass.id, people: people)
        differingAttempts =
            work.differingAttempts + uploads.compactMap(\.result).count { !$0.isRefused && $0.problem != nil }
        for upload in uploads {
            guard let person = upload.person, let lab = upload.result?.lab, schedule.contains(lab) else { continue }
            work.candidates[person, default: [:]][lab, default: GradeCandidates()].add(upload, in: labClass)
        }
        rows = try classes.members(of: labClass.id, people: people).filter { $0.role == .learner }.map { member in
            var grades: [String: LabGrade] = [:]
            for (lab, found) in work.candidates[member.person.id] ?? [:] {
                let due = deadline(lab, member, schedule.deadline(of: lab, for: member.person.id))
                grades[lab] = found.grade(deadline: due)
            }
            return Row(member: member, grades: grades)
        }
        for lab in library { work.labs[lab.id] = lab }
        self.schedule = schedule
        labs = Self.columns(for: rows, schedule, labs: work.labs, order: library.map(\.id))
    }

    private static func columns(for rows: [Row], _ schedule: Schedule, labs: [String: Lab], order: [String]) -> [Column]
    {
        var ids = schedule.hasAllLabs ? Set(schedule.deadlines.keys) : schedule.labs
        var maxima: [String: Int] = [:]
        for row in rows {
            for (lab, grade) in row.grades {
                ids.insert(lab)
                if let work = grade.work { maxima[lab] = max(maxima[lab] ?? 0, work.maxPoints) }
            }
        }
        let places = Dictionary(order.enumerated().map { ($1, $0) }) { first, _ in first }
        return ids.sorted { (places[$0] ?? .max, $0) < (places[$1] ?? .max, $1) }.map { id in
            let lab = labs[id]
            return Column(
                id: id, title: lab.map { $0.withoutValues($0.title) } ?? id,
                maxPoints: maxima[id] ?? lab?.points(in: Mode.lab.rawValue) ?? 0, deadline: schedule.deadlines[id],
                hasWork: maxima[id] != nil)
        }
    }
}

/// The stored attempts of a class on its labs.
private struct StoredWork {
    /// By person and lab.
    var candidates: [PersonID: [String: GradeCandidates]] = [:]
    /// For each lab, an edition in which it was played.
    var labs: [String: Lab] = [:]
    var differingAttempts = 0

    init(of labClass: LabClass, _ schedule: Schedule, in classes: ClassStore, rules: CourseRules, people: [PersonID]?)
        throws(ProgressError)
    {
        let attempts: [MemberAttempt] = try classes.attempts(in: labClass.id, people: people)
        let checks = try classes.checks(in: labClass.id, attempts: people == nil ? nil : attempts.map(\.attempt.id))
        for stored in attempts where schedule.contains(stored.attempt.header.lab) {
            let header = stored.attempt.header
            var found = candidates[stored.person]?.removeValue(forKey: header.lab) ?? GradeCandidates()
            found.addHelp(of: stored)
            if stored.isGradedWork {
                let state = VerificationState(stored.status, check: checks[stored.attempt.id])
                if case .differs = state { differingAttempts += 1 }
                // Only a replay can show that the changes in a copy of the lab do not matter.
                if try rules.isKnownEdition(header) || state == .verified {
                    let lab = try rules.playedLab(header)
                    found.add(stored, maxPoints: lab?.points(in: header.mode) ?? 0, state: state)
                    labs[header.lab] = lab
                } else {
                    found.omit(.modifiedCopy(attempt: stored.attempt.id))
                }
            }
            candidates[stored.person, default: [:]][header.lab] = found
        }
    }
}

extension MemberAttempt {
    /// False for practice, demonstrations, and a lab that was only opened.
    package var isGradedWork: Bool { attempt.header.isGraded && status.inputs > 0 }
}
