import Classroom
import LabEngine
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

    /// - Parameter ended: When the class ended. Nothing changes after that.
    func work(cutoffs: Cutoffs, latePercent: Int, ended: Int64?, now: Int64) -> LabGrade.Work {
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
            state: state)
    }

    private static func entry(of history: [Activity.Reached], at time: Int64) -> Activity.Reached? {
        history.last { ($0.clock ?? .min) <= time }
    }
}

extension GradeCandidate {
    init(_ work: MemberAttempt, maxPoints: Int, state: VerificationState = .unverified) {
        let status: AttemptStatus = work.status
        self.init(
            source: .attempt(work.attempt.id), history: status.history, uncheckedHistory: status.uncheckedHistory,
            passedSteps: status.passedSteps, maxPoints: maxPoints,
            doneUncheckedSince: status.isDoneUnchecked ? status.lastInput : nil, state: state)
    }
}

extension LabGrade.Work {
    /// The fraction of the lab's points that was earned.
    var share: Double { earned / Double(max(maxPoints, 1)) }

    /// The larger share of the lab's points wins, then more passed steps, then the earlier time.
    func isWorse(than other: Self) -> Bool {
        let (own, others) = (earned * Double(max(other.maxPoints, 1)), other.earned * Double(max(maxPoints, 1)))
        return (own, passedSteps, other.reached ?? .max) < (others, other.passedSteps, reached ?? .max)
    }
}
