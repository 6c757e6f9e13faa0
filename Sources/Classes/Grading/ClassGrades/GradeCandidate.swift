import Classroom
import LabEngine
import LabFormat
import Storage

/// An attempt that may count, stored or uploaded.
struct GradeCandidate {
    let source: LabGrade.Source
    let history: [Activity.Reached]
    var uncheckedHistory: [Activity.Reached] = []
    let passedSteps: Int
    let maxPoints: Int
    var isFromHome = false
    /// When its last input arrived, if that left a step done but not checked.
    var doneUncheckedSince: Int64?
    let state: VerificationState
    var writtenPoints: [QuestionID: Int] = [:]
    /// All versions of its written answers.
    var answers: [WrittenAnswer] = []

    /// - Parameter ended: When the class ended. Nothing changes after that.
    func work(
        cutoffs: Cutoffs, latePercent: Int, ended: Int64?, now: Int64, answers counting: [QuestionID: WrittenAnswer]
    ) -> LabGrade.Work {
        let (now, last): (Int64, Int64) = (min(now, ended ?? now), ended ?? .max)
        let (due, closes): (Int64, Int64) = (cutoffs.due ?? .max, cutoffs.closes ?? .max)
        func result(at cutoff: Int64) -> (points: Int, unchecked: Int, reached: Int64?) {
            let checked: Activity.Reached? = Self.entry(of: history, at: min(cutoff, last))
            guard now > cutoff, let open = Self.entry(of: uncheckedHistory, at: cutoff),
                open.points > checked?.points ?? 0
            else {
                return (checked?.points ?? 0, 0, checked?.clock)
            }
            return (open.points, open.points - (checked?.points ?? 0), open.clock)
        }
        let (onTime, atClose) = (result(at: due), result(at: latePercent > 0 ? closes : due))
        let late: Int = max(atClose.points - onTime.points, 0)
        return LabGrade.Work(
            source: source, points: onTime.points, uncheckedPoints: onTime.unchecked, latePoints: late,
            lateCredit: Double(late * latePercent) / 100, maxPoints: maxPoints, passedSteps: passedSteps,
            reached: late > 0 ? atClose.reached : onTime.reached, isFromHome: isFromHome,
            awaitsCheck: atClose.unchecked == 0 && doneUncheckedSince.map { $0 <= min(closes, last) } == true,
            state: state,
            written: writtenPoints.sorted { $0.key < $1.key }.map {
                WrittenCredit(question: $0, maxPoints: $1, answer: counting[$0])
            })
    }

    private static func entry(of history: [Activity.Reached], at time: Int64) -> Activity.Reached? {
        history.last { ($0.clock ?? .min) <= time }
    }
}

extension GradeCandidate {
    /// - Parameter lab: The edition that was played; nil if its text is lost.
    init(_ work: MemberAttempt, in lab: Lab?, state: VerificationState = .unverified) {
        let (status, mode) = (work.status, work.attempt.header.mode)
        self.init(
            source: .attempt(work.attempt.id), history: status.history, uncheckedHistory: status.uncheckedHistory,
            passedSteps: status.passedSteps, maxPoints: lab?.points(in: mode) ?? 0,
            doneUncheckedSince: status.isDoneUnchecked ? status.lastInput : nil, state: state,
            writtenPoints: lab?.writtenPoints(in: mode) ?? [:])
        addAnswers(of: work)
    }
}

extension LabGrade.Work {
    /// The fraction of the lab's points that was earned.
    var share: Double { earned / Double(max(possible, 1)) }

    /// The larger share of the lab's points wins, then more passed steps, then the earlier time.
    func isWorse(than other: Self) -> Bool {
        let (own, others) = (earned * Double(max(other.possible, 1)), other.earned * Double(max(possible, 1)))
        return (own, passedSteps, other.reached ?? .max) < (others, other.passedSteps, reached ?? .max)
    }
}
