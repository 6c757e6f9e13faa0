package import Classroom
package import LabEngine
import LabFormat
import LabLibrary
package import Storage

/// The state of one lab's regrade in one class, and what confirming it would do.
package struct LabRegrade {
    /// An attempt that keeps its edition.
    package struct UnmovedAttempt {
        package let work: MemberAttempt
        package let reason: String
    }

    /// Attempts in an earlier edition that have no up-to-date replay.
    package private(set) var unreplayed: [MemberAttempt] = []
    /// Attempts that will move once the regrade is confirmed.
    package private(set) var moving: [(attempt: SavedAttempt, journal: RegradedJournal)] = []
    package private(set) var staying: [UnmovedAttempt] = []
    package private(set) var differences: [GradeDifference] = []
    /// The result of earlier confirmations for this edition.
    package private(set) var moved: [MemberAttempt] = []
    package private(set) var stayed: [UnmovedAttempt] = []
    package private(set) var gains: [GradeChange] = []
    /// Uploaded files keep the edition that they were made with.
    package let uploadCount: Int

    let grader: ClassGrader
    let edition: LabEdition
    let logic: String
    private let schedule: Schedule
    let now: Int64
    /// The learners who have attempts in `moving`, sorted by name, with the ids of these attempts.
    private(set) var movingLearners: [(id: PersonID, attempts: [Int64])] = []

    var classes: ClassStore { grader.classes }
    var classID: ClassID { schedule.labClass.id }
    private var lab: String { edition.lab.id }
    var reason: String { "Regraded in edition \(edition.name)" }

    package init(to edition: LabEdition, in labClass: LabClass, grader: ClassGrader, now: Int64) throws {
        (self.grader, self.edition, logic, self.now) = (grader, edition, edition.logic, now)
        schedule = try grader.classes.schedule(of: labClass)
        let column = schedule.column(of: edition.lab.id)
        let work = try StoredWork(of: column, in: schedule, grader.classes)
        uploadCount = work.uploads.count { $0.result?.lab == edition.lab.id && $0.result?.isRefused == false }
        grader.rules.addEdition(edition.lab, logic: logic)
        let before = try ClassGrades(work, in: schedule, by: grader, now: now)
        let attempts = work.attempts.filter { $0.isGradedWork && $0.isInClass && $0.attempt.header.lab == lab }
        var after: StoredWork = work
        var regraded = try sort(attempts, before, answerGrades: &after.answerGrades, holding: [:])
        let losses = try limitedLosses(from: work, to: after.replacing(regraded), of: regraded)
        if !losses.isEmpty {
            after = work
            regraded = try sort(attempts, before, answerGrades: &after.answerGrades, holding: losses)
        }
        gains = try classes.gradeChanges(of: column, reason: reason, in: classID)
        guard !regraded.isEmpty else { return }
        let byPerson: [PersonID: [MemberAttempt]] = Dictionary(grouping: regraded, by: \.person)
        movingLearners = before.rows.map(\.member.person.id).compactMap { id in
            byPerson[id].map { (id, $0.map(\.attempt.id)) }
        }
        differences = try ClassGrades(after.replacing(regraded), in: schedule, by: grader, now: now).differences(
            from: before)
    }

    /// Fills the lists, and returns the moving attempts as they would be afterwards. `answerGrades` follow their answers.
    ///
    /// - Parameter losses: By learner, why none of their attempts moves.
    private mutating func sort(
        _ attempts: [MemberAttempt], _ grades: ClassGrades, answerGrades: inout [AnswerGrade.Key: AnswerGrade],
        holding losses: [PersonID: String]
    ) throws -> [MemberAttempt] {
        unreplayed = []
        moving = []
        staying = []
        moved = []
        stayed = []
        let current: [RegradeEntry] = try classes.regradeEntries(of: lab, in: classID).filter { $0.logic == logic }
        let entries = Dictionary(uniqueKeysWithValues: current.map { ($0.attempt, $0) })
        let column = schedule.column(of: lab)
        let byPerson = Dictionary(
            uniqueKeysWithValues: grades.rows.map { ($0.member.person.id, $0.grades[column]?.grade(ofLab: lab)) })
        let shared: Set<Int64> = try classes.sharedAttempts(in: classID)
        var regraded: [MemberAttempt] = []
        for old in attempts {
            let entry: RegradeEntry? = entries[old.attempt.id]
            if try grader.rules.isInEdition(logic, old.attempt.header) {
                if entry?.state == .moved { moved.append(old) }
            } else if let problem = entry?.problem {
                let stay = UnmovedAttempt(work: old, reason: problem)
                if entry?.state == .stayed { stayed.append(stay) } else { staying.append(stay) }
            } else if let journal = entry?.journal, journal.isUpToDate(with: old.attempt, lines: old.status.lines) {
                let new: MemberAttempt = old.moved(to: logic, journal)
                let movedGrades = answerGrades.following(old, in: journal)
                if shared.contains(old.attempt.id) {
                    let points = "\(new.status.points) of \(edition.lab.points(in: new.attempt.header.mode))"
                    staying.append(
                        UnmovedAttempt(
                            work: old,
                            reason:
                                "It also counts in another class. In the new edition it would have \(points) points."))
                } else if let reason = try loss(
                    from: old, to: new, grade: byPerson[old.person] ?? nil,
                    answerGrades: [answerGrades, movedGrades.compactMapValues(\.self)]) ?? losses[old.person]
                {
                    staying.append(UnmovedAttempt(work: old, reason: reason))
                } else {
                    moving.append((old.attempt, journal))
                    regraded.append(new)
                    for (key, grade) in movedGrades { answerGrades[key] = grade }
                }
            } else {
                unreplayed.append(old)
            }
        }
        return regraded
    }

    /// Nil if the attempt keeps its share of the points: now and once it is due, with and without the time limit.
    ///
    /// - Parameter answerGrades: Those of the old attempt, and those of the new one.
    private func loss(
        from old: MemberAttempt, to new: MemberAttempt, grade: LabGrade?,
        answerGrades: [[AnswerGrade.Key: AnswerGrade]]
    ) throws -> String? {
        if new.drafts.count < old.drafts.count { return RegradedJournal.lostAnswers }
        // Such answers count in other attempts by their places.
        let isShared: Bool = old.sharedAnswers != nil && grade?.sharesAnswers == true
        let editions: [Lab?] = try [old, new].map { try grader.rules.playedLab($0.attempt.header) }
        let mapping = StepMapping(from: editions[0] ?? edition.lab, to: edition.lab)
        if isShared, mapping.movesWrittenQuestions || Set(editions.map { $0?.writtenQuestions.map(\.id) }).count > 1 {
            return "Its written answers also count in another attempt, and the new edition moves their questions."
        }
        let untimed: Cutoffs = schedule.cutoffs(of: lab, for: old.person).ending(at: old.cutoff, due: old.dueCutoff)
        let candidates: [GradeCandidate] = zip([old, new], editions).map { GradeCandidate($0, in: $1) }
        let latePercent: Int = schedule.assignments[lab]?.latePercent ?? 0
        for cutoffs in [grade?.cutoffs ?? untimed, untimed, .unlimited] {
            for time in [now, .max] {
                let results: [LabGrade.Work] = zip(candidates, answerGrades).map { candidate, grades in
                    let versions: [WrittenAnswer] = candidate.versions(
                        cutoffs: cutoffs, latePercent: latePercent, ended: nil, now: time, grades: grades)
                    return candidate.work(
                        cutoffs: cutoffs, latePercent: latePercent, ended: nil, now: time,
                        answers: (isShared ? grade?.answers ?? [] : versions).counting)
                }
                if let reason = Self.loss(from: results[0], to: results[1]) { return reason }
            }
        }
        return nil
    }

    /// The learners who would lose only under `StepCaps`, which depend on all of their attempts.
    private func limitedLosses(from old: StoredWork, to new: StoredWork, of regraded: [MemberAttempt]) throws
        -> [PersonID: String]
    {
        let parts = new.parts
        let limited = try Set(regraded.map(\.person)).filter { person in
            try parts[person]?[lab].flatMap { try StepCaps($0, of: lab, in: schedule, rules: grader.rules) } != nil
        }
        var losses: [PersonID: String] = [:]
        for time in limited.isEmpty ? [] : [now, .max] {
            let before = try grader.unscaledGrades(for: old, in: schedule, now: time)
            let after = try grader.unscaledGrades(for: new, in: schedule, now: time)
            for person in limited where losses[person] == nil {
                guard let first = before[person]?[lab]?.work, let second = after[person]?[lab]?.work else { continue }
                losses[person] = Self.loss(from: first, to: second)
            }
        }
        return losses
    }

    private static func loss(from old: LabGrade.Work, to new: LabGrade.Work) -> String? {
        guard new.share < old.share - 1e-9 else { return nil }
        let texts: [String] = [old, new].map { "\(Points.text($0.earned)) of \($0.possible)" }
        return "It would have \(texts[1]) points instead of \(texts[0])."
    }

    /// Changes whenever the preview does.
    package var digest: String {
        SHA256Text.of("\(logic) \(moving.map(\.attempt.id)) \(staying.map(\.work.attempt.id)) \(differences.digest)")
    }

    /// Queues the replays that are missing, and those of the attempts that were left behind.
    package func start() throws {
        let attempts: [Int64] = (unreplayed + (staying + stayed).map(\.work)).map(\.attempt.id)
        try classes.queueRegrade(of: attempts, lab: lab, logic: logic, in: classID)
    }
}

extension ClassGrader {
    /// By lab: how many of these attempts are in an earlier edition, and have not been through a regrade to the present one.
    /// A lab is left out if none of them can gain from a regrade.
    package func outdatedAttempts(among attempts: [MemberAttempt], in schedule: Schedule) throws -> [String: Int] {
        guard schedule.labClass.ended == nil else { return [:] }
        var counts: [String: Int] = [:]
        for (id, indices) in Dictionary(grouping: attempts.indices, by: { attempts[$0].attempt.header.lab }) {
            guard schedule.contains(id), let lab = listed[id] else { continue }
            let logic = LabDigest.logic(lab)
            let outdated: [MemberAttempt] = try indices.filter {
                try !rules.isInEdition(logic, attempts[$0].attempt.header)
            }
            .map { attempts[$0] }.filter { $0.isGradedWork && $0.isInClass }
            guard !outdated.isEmpty else { continue }
            let stayed: Set<Int64> = try classes.unmovedAttempts(of: id, logic: logic, in: schedule.labClass.id)
            let open = outdated.filter { !stayed.contains($0.attempt.id) }
            if try open.contains(where: { try canGain($0, in: lab, schedule) }) { counts[id] = open.count }
        }
        return counts
    }

    /// False if it is clear without a replay that the attempt cannot move, or that it has earned all points on time.
    private func canGain(_ work: MemberAttempt, in lab: Lab, _ schedule: Schedule) throws -> Bool {
        let header = work.attempt.header
        guard let played = try rules.playedLab(header) else { return true }
        let steps = StepMapping(from: played, to: lab).stepNumbers(in: header.mode).prefix(work.status.step)
        let hasCase = header.labCase.map(lab.cases.map(\.id).contains) ?? lab.cases.isEmpty
        guard hasCase, !steps.contains(nil) else { return false }
        let cutoffs = schedule.cutoffs(of: lab.id, for: work.person).ending(at: work.cutoff, due: work.dueCutoff)
        let isLate = (work.status.history.last?.clock ?? .min) > (cutoffs.started(at: work.attempt.began).due ?? .max)
        return try isLate || work.status.points < played.classPoints(in: header.mode) || !rules.isKnownEdition(header)
    }
}
