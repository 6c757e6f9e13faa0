import LabEngine
package import LabFormat
import Wording

/// The rules of an assignment in words, as they apply to one person.
package struct RuleSummary: Sendable {
    package private(set) var rows: [(term: String, text: String)] = []

    /// - Parameter solutionsWithheldUntil: See `Schedule.solutionsWithheldUntil`.
    package init(_ rules: Assignment, of lab: Lab, cutoffs: Cutoffs, solutionsWithheldUntil: Int64?, dates: ClassDate) {
        if let opens = rules.opens { rows.append(("Opens", dates.text(opens))) }
        rows.append(("Due", cutoffs.due.map(dates.text) ?? "no due date"))
        if let closes = cutoffs.closes, rules.isGraded {
            let isAccepted: Bool = rules.latePercent > 0 && closes != cutoffs.due
            rows.append(
                (
                    "Late work",
                    isAccepted ? "counts \(rules.latePercent)% until \(dates.text(closes))" : "does not count"
                ))
        }
        if let limit = cutoffs.timeLimit {
            rows.append(("Time limit", "\(counted((limit + 30) / 60, "minute")) from when you start"))
        }
        rows.append(("Worth", rules.isGraded ? Points.counted(rules.maximum(for: lab)) : "not graded"))
        let number: String = rules.maxAttempts.map { String($0) } ?? "unlimited"
        rows.append(("Attempts", rules.isGraded && rules.maxAttempts != 1 ? "\(number); the best one counts" : number))
        rows.append(("Modes", listed(rules.gradedModes(of: lab).map(\.rawValue), "or")))
        rows.append(("Hints", rules.hasHints ? "available; they may cost points" : "turned off"))
        let solutions: String =
            switch solutionsWithheldUntil {
            case nil where rules.isGraded && !rules.isExam && !rules.isImplicit:
                "a solution costs points; the demo opens once you have finished the lab"
            case nil: "available; the instructor sees if you use them"
            case .max?: "when the instructor releases them"
            case let until?: "after \(dates.text(until))"
            }
        rows.append(
            (lab.modes.contains(.demo) && rules.modes.contains(.demo) ? "Solutions and demo" : "Solutions", solutions))
        if rules.isGraded, rules.withholdsWrittenPoints, lab.hasWrittenPoints {
            rows.append(("Written answers", "points and comments appear when the instructor releases them"))
        }
    }

    /// Nil if none of the person's classes has the lab.
    package init?(_ access: LabAccess, of lab: Lab) {
        guard let own = access.enrolment else { return nil }
        self.init(
            own.assignment, of: lab, cutoffs: own.cutoffs, solutionsWithheldUntil: access.solutionsWithheldUntil,
            dates: own.dates)
        guard let start = own.practiceStart else { return }
        let opened = "you opened the demo or practice on \(own.dates.text(start))"
        rows.append(("Further points", "do not count, because \(opened)"))
    }
}
