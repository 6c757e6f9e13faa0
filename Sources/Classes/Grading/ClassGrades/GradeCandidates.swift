import Classroom
import LabEngine
import Storage

/// Collects one learner's attempts and uploads on one lab, and picks the one that counts.
struct GradeCandidates {
    private struct Candidate {
        let source: LabGrade.Source
        let history: [Activity.Reached]
        let passedSteps: Int
        let maxPoints: Int
        let isFromHome: Bool
        let state: VerificationState

        func score(deadline: Int64?) -> AttemptScore {
            AttemptScore(history: history, passedSteps: passedSteps, deadline: deadline)
        }
    }

    /// An attempt may be both stored and uploaded, or be in several files. Its help counts once.
    private struct HelpKey: Hashable {
        let mode: String
        let attempt: Int
        let isPractice: Bool
        let isFromHome: Bool
    }

    private var stored: [Candidate] = []
    private var uploaded: [Candidate] = []
    private var storedHelp: [HelpKey: HelpCount] = [:]
    private var uploadedHelp: [HelpKey: HelpCount] = [:]
    private var omissions: [LabGrade.Omission] = []

    /// Keeps the sums of what a file claims from overflowing.
    private static let maxClaimedHelp = 1_000_000

    mutating func addHelp(of stored: MemberAttempt) {
        let (header, status) = (stored.attempt.header, stored.status)
        let help = HelpCount(hints: status.hints, revealedBlanks: status.revealedBlanks, solutions: status.solutions)
        guard help != HelpCount() else { return }
        let key = HelpKey(mode: header.mode, attempt: header.number, isPractice: header.practice, isFromHome: false)
        storedHelp[key] = help.combined(with: storedHelp[key] ?? HelpCount(), by: +)
    }

    mutating func add(_ attempt: MemberAttempt, maxPoints: Int, state: VerificationState) {
        stored.append(
            Candidate(
                source: .attempt(attempt.attempt.id), history: attempt.status.history,
                passedSteps: attempt.status.passedSteps, maxPoints: maxPoints, isFromHome: false, state: state))
    }

    mutating func omit(_ omission: LabGrade.Omission) { omissions.append(omission) }

    /// A file that the instructor has excluded may be somebody else's, so its help is ignored too.
    mutating func add(_ upload: Upload, in labClass: LabClass) {
        guard let result = upload.result, let best = result.attempts.first, upload.decision != false else { return }
        for attempt in result.attempts where upload.counts(attempt, in: labClass) {
            uploaded.append(
                Candidate(
                    source: .upload(upload.id), history: attempt.history, passedSteps: attempt.passedSteps,
                    maxPoints: attempt.maxPoints, isFromHome: attempt.isFromHome, state: VerificationState(result)))
        }
        if !upload.counts(best, in: labClass) { omit(.fromHome(upload: upload.id)) }
        for taken in result.help {
            let key = HelpKey(
                mode: taken.mode, attempt: taken.attempt, isPractice: taken.practice, isFromHome: best.isFromHome)
            let help = HelpCount(hints: taken.hints, revealedBlanks: taken.revealedBlanks, solutions: taken.solutions)
            uploadedHelp[key] = help.combined(with: uploadedHelp[key] ?? HelpCount()) {
                min(max($0, $1), Self.maxClaimedHelp)
            }
        }
    }

    /// Nil if there is nothing but practice and demonstrations.
    func grade(deadline: Int64?) -> LabGrade? {
        // Of equal attempts the last one counts, and a stored one can be opened.
        let candidates = uploaded + stored
        guard !candidates.isEmpty || !omissions.isEmpty else { return nil }
        var grade = LabGrade(omissions: omissions)
        let help = storedHelp.merging(uploadedHelp) { $0.combined(with: $1, by: max) }
        grade.help = help.values.reduce(HelpCount()) { $0.combined(with: $1, by: +) }
        guard let best = candidates.best(by: { $0.score(deadline: deadline) }) else { return grade }
        let score: AttemptScore = best.score(deadline: deadline)
        let points: Int = score.points
        grade.work = LabGrade.Work(
            source: best.source, points: points, maxPoints: best.maxPoints,
            reached: score.reached == .max ? nil : score.reached, isFromHome: best.isFromHome, state: best.state)
        grade.latePoints = candidates.reduce(0) { max($0, $1.score(deadline: nil).points - points) }
        return grade
    }
}
