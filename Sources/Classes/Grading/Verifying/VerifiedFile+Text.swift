import LabEngine
import Wording

extension VerifiedFile {
    /// The verdict as `verify` prints it.
    package var line: String {
        ([
            verdict, WrittenPoints(of: verification)?.remark, unchecked, gradedBy.map { "Graded by \($0)." }, reached,
            grade == nil ? due?.remark : due?.remarkInClass,
        ] + help + ignoredAttempts + [acceptedClaim, doubt.map { "Not graded: \($0)" }])
        .compactMap(\.self).joined(separator: " ")
    }

    private var verdict: String {
        guard verification.accepted else {
            // A store's name does not say whose work it is.
            let owner = isStored && isInClass ? "\(learner)\(verification.lab.map { ", \($0)" } ?? ""): " : ""
            let outcome = verification.unconfirmed == nil ? "refused" : "unconfirmed"
            return "\(file): \(owner)\(outcome). \(verification.reason ?? "")"
        }
        let steps = verification.steps ?? []
        let course = verification.course.map { $0.isEmpty ? "" : " in \($0)" } ?? ""
        let recordedAs = verification.recordedAs.map { " (recorded as \($0))" } ?? ""
        let attempt = verification.attempt.map { ", attempt \($0)" } ?? ""
        return
            "\(file): \(verification.learner ?? "")\(recordedAs)\(course), \(verification.lab ?? "") (\(verification.mode ?? "")\(attempt)): "
            + "\(verification.points ?? 0) of \(counted(verification.of ?? 0, "point")), "
            + "\(steps.count { $0.passed }) of \(steps.count) steps passed."
    }

    private var acceptedClaim: String? {
        guard verification.accepted, let steps = verification.unconfirmed else { return nil }
        return "The recorded points count, although \(steps.text)."
    }

    private var unchecked: String? {
        if let added = counting.uncheckedPoints, added > 0 {
            return
                "With \(added) for tasks that were done but not checked, it had \(counted(points, "point")) at the deadline."
        }
        guard verification.accepted, let openStep, openStep.doneNotChecked else { return nil }
        return "Step \(openStep.step) is done, but was not checked."
    }

    private var reached: String? {
        guard let activity = verification.activity, let time = activity.reached else { return nil }
        let doubts = [
            activity.clockWentBack ? "was set back" : nil, clockAhead == true ? "is ahead of this machine's" : nil,
        ].compactMap(\.self)
        let clock = doubts.isEmpty ? "" : " (the learner's clock \(listed(doubts)))"
        return "Reached on \(DateFormatting.wall(time))\(clock)."
    }

    private var help: [String?] {
        guard let activity = verification.activity else { return [] }
        let own = HelpSummary.text(
            hints: activity.hints, revealedBlanks: activity.revealedBlanks, solutions: activity.solutions,
            givenUpSteps: activity.givenUpSteps)
        let other = HelpSummary.text(ofOtherAttempts: otherHelp ?? [])
        return [own.isEmpty ? nil : "Help taken: \(own).", other.isEmpty ? nil : "Help in other attempts: \(other)."]
    }

    private var ignoredAttempts: [String?] {
        (otherAttempts ?? []).compactMap(\.reason).map { "Another attempt in this file was ignored: \($0)" }
    }
}

extension DuePoints {
    /// It does not say what counts, because that also depends on late credit, scaling and overrides.
    fileprivate var remarkInClass: String? { later > 0 ? "\(counted(later, "point")) came after the due date." : nil }

    fileprivate var remark: String? {
        if let attempt, let mode {
            return "Attempt \(attempt) (\(mode)) counts, with \(counted(points, "point")) before the deadline."
        }
        guard later > 0 else { return nil }
        return points == 0
            ? "All points were reached after the deadline, so none count."
            : "\(counted(points, "point counts", plural: "points count")); \(later) came after the deadline."
    }
}
