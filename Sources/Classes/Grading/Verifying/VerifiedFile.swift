import Foundation
package import LabEngine
import LabFormat
import LabLibrary
import Storage
import SystemIO

/// A submission's file and its verdict.
package struct VerifiedFile: Codable, Sendable {
    package var file: String
    package var verification: Verification
    /// The lab's file or release that it was graded by; nil if it was refused before one was needed.
    package var gradedBy: String?
    /// The verdicts on the other attempts in the file, which count if they had more points at the deadline.
    package var otherAttempts: [Verification]?
    /// Help that the learner took in other attempts and modes, as the file states it.
    package var otherHelp: [HelpTaken]?
    /// Nil unless the work ends in a step that has not passed.
    package var openStep: OpenStep?
    /// What counts if there is a deadline.
    package var due: DuePoints?
    /// The learner's grade in this lab, for work in a class. It may come from another attempt.
    package var grade: ReportedGrade?
    /// The learner's clock was ahead of this machine's, so no date can be trusted.
    var clockAhead: Bool?
    /// Why it gets no grade until staff decide, and the option that decides it.
    private(set) var doubt: String?
    /// See `SubmittedFile`.
    var isAcceptedByStaff: Bool = false
    var isInClass: Bool = false
    /// Whether it was read from a store, where `--accept` takes the learner's name.
    var isStored: Bool = false
    /// It could not be read at all.
    package var isUnreadable = false
    /// It was found in a folder or an archive, and is not a submission.
    var isStray = false
    /// The title of the edition that it was graded by.
    var labTitle: String?
    var fingerprint: Fingerprint?
    private var deadline: Int64?

    private enum CodingKeys: String, CodingKey {
        case file, gradedBy, otherAttempts, otherHelp, openStep, due, grade, clockAhead, doubt
        case verification = "result"
    }

    /// How much the clocks of two machines may differ.
    private static let clockToleranceSeconds: Int64 = 600

    init(_ file: SubmittedFile, _ reader: SubmittedFileReader, _ editions: GradingEditions) {
        self.init(file, refusal: file.failure ?? "The file cannot be read.")
        guard file.failure == nil else { return }
        if case .journal(let header, let lines, let texts) = file.content {
            grade(Submission(header: header, lines: lines, edition: texts), in: file, editions)
            return
        }
        let bytes: [UInt8]?
        do {
            bytes = try reader.bytes(file)
        } catch {
            verification = .refused("The file cannot be extracted: \(error.reason).")
            return
        }
        guard let bytes else {
            isUnreadable = true
            return
        }
        do {
            grade(try Submission(bytes: bytes), in: file, editions)
        } catch {
            verification = .refused(error.description)
            isStray = error.isStray && file.isDiscovered && !file.name.hasSuffix(".submission")
        }
    }

    /// A refusal, for a file that was not replayed to its end.
    init(_ file: SubmittedFile, refusal: String) {
        self.file = file.name
        verification = .refused(refusal)
    }

    private mutating func grade(_ submission: Submission, in file: SubmittedFile, _ editions: GradingEditions) {
        let now = Int64(Date().timeIntervalSince1970)
        // As in a class, tasks that were not checked count only once the deadline has passed.
        let passed = file.deadlines?.deadline(of: submission.header.lab, for: file.owner ?? submission.learner)
            .flatMap { $0 < now ? $0 : nil }
        let due = passed ?? file.dueInClass
        let find = { (header: JournalHeader) in
            file.isInClass
                ? AnySequence(editions.editions(header)) : AnySequence(editions.editions(forSubmitted: header))
        }
        var finder = OpenStepFinder(submission.lines)
        var recorder = FingerprintRecorder()
        var title: String?
        let grading = Grading(submission, checkingAt: due, acceptsClaim: file.isAcceptedByStaff, find: find) {
            session, event in
            finder.watch(session, event)
            recorder.watch(session, event)
            if case .begun = event { title = session.plan.lab.withoutValues(session.plan.lab.title) }
        }
        (verification, gradedBy) = (grading.verification, grading.source)
        if gradedBy == nil, let problem = editions.problem(with: submission.header.lab) {
            verification = .refused("Its lab has errors. \(problem.message)", submission)
        }
        guard verification.accepted else { return }
        (openStep, labTitle) = (finder.result, title)
        fingerprint = recorder.result(for: verification)
        if let ended = verification.activity?.ended, ended > now + Self.clockToleranceSeconds { clockAhead = true }
        if !submission.otherHelp.isEmpty { otherHelp = submission.otherHelp }
        guard !submission.otherAttempts.isEmpty else { return }
        otherAttempts = submission.otherAttempts.map { text in
            let other = Grading(Array(text.utf8), checkingAt: due, acceptsClaim: file.isAcceptedByStaff, find: find)
                .verification
            let isOwn = other.learner == submission.learner && other.lab == submission.header.lab
            return isOwn || !other.accepted ? other : .refused("It belongs to another learner or lab.")
        }
    }

    /// The same verdict for work on this lab, and a refusal for accepted work on another.
    func expected(on lab: String) -> VerifiedFile {
        guard verification.accepted || hasUnconfirmedClaim, let found = verification.lab, found != lab else {
            return self
        }
        var refused = self
        refused.verification = .refused("It is a submission for \(found), not for \(lab).")
        refused.verification.learner = verification.learner
        refused.verification.lab = found
        (refused.gradedBy, refused.otherAttempts, refused.otherHelp) = (nil, nil, nil)
        return refused
    }

    func applying(deadline: Int64) -> VerifiedFile {
        guard verification.accepted else { return self }
        var dated = self
        dated.deadline = deadline
        let (counting, points) = (dated.counting, dated.score.points)
        let isOther = counting != verification
        dated.due = DuePoints(
            points: points, later: max((verification.points ?? 0) - points, 0),
            attempt: isOther ? counting.attempt ?? 1 : nil, mode: isOther ? counting.mode : nil)
        return dated
    }

    var learner: String { verification.learner ?? "" }
    var lab: String { verification.lab ?? "" }
    var wasUnnamed: Bool { verification.recordedLearner == SessionIdentity.unnamed }

    /// The accepted attempts, the best one first.
    var attempts: [Verification] { ([verification] + (otherAttempts ?? [])).filter(\.accepted) }

    var hasUnreliableClock: Bool { clockAhead == true || attempts.contains { $0.activity?.clockWentBack == true } }

    /// Whether an attempt that could count is unconfirmed, and has not been accepted.
    var hasUnconfirmedClaim: Bool {
        let others = deadline == nil ? [] : otherAttempts ?? []
        return ([verification] + others).contains { $0.unconfirmed != nil && !$0.accepted }
    }

    mutating func addDoubt(_ reason: String, option: String? = nil) {
        let option = option ?? "--accept \(RunCall.quoted(isStored ? learner : file))"
        doubt = doubt ?? "\(reason) To count it, pass \(option)."
    }

    /// The attempt in the file that counts.
    var counting: Verification {
        guard let deadline else { return verification }
        let best = (otherAttempts ?? []).filter(\.accepted).best { $0.score(deadline: deadline) }
        guard let best, best.score(deadline: deadline).points > verification.score(deadline: deadline).points else {
            return verification
        }
        return best
    }

    var score: AttemptScore { counting.score(deadline: deadline) }

    /// The score that counts, and those of attempts with another maximum, where fewer points can be a larger share.
    var candidateScores: [Gradebook.Score] {
        let maximum = counting.maxPoints
        let others = attempts.filter { $0.maxPoints != maximum }
        let scores = [(points, maximum)] + others.map { ($0.score(deadline: deadline).points, $0.maxPoints) }
        return scores.map { Gradebook.Score(points: Double($0), of: Double($1)) }
    }

    /// The points that count.
    package var points: Int { due?.points ?? verification.points ?? 0 }
}

extension [VerifiedFile] {
    /// The most written points that one of the files has.
    var writtenPoints: WrittenPoints? { compactMap { WrittenPoints(of: $0.verification) }.max { $0.count < $1.count } }
}

extension Verification {
    /// What a grade is out of, which includes the written answers.
    var maxPoints: Int { (of ?? 0) + (WrittenPoints(of: self)?.count ?? 0) }

    /// The same for all copies of an attempt, under whichever name they are handed in. Nil if the times of its inputs
    /// are missing or may be equal by chance.
    var origin: String? {
        guard let activity, activity.began != nil, inputs ?? 0 >= Activity.minTimedInputs || points ?? 0 > 0 else {
            return nil
        }
        return "\(lab ?? "") \(activity.startHash) \(SHA256Text.of(recordedLearner))"
    }

    func score(deadline: Int64?) -> AttemptScore {
        AttemptScore(
            history: activity?.history ?? [], passedSteps: steps?.count { $0.passed } ?? 0, deadline: deadline,
            unchecked: uncheckedPoints ?? 0)
    }
}

/// Points at a deadline.
package struct DuePoints: Codable, Sendable, Hashable {
    /// The points reached before the deadline, which count.
    package var points: Int
    /// The points added after the deadline.
    package var later: Int
    /// Set if the points are those of another attempt in the file.
    package var attempt: Int?
    package var mode: String?
}
