import Classroom
import LabEngine
import LabFormat
import Storage

extension UploadResult {
    init(_ file: VerifiedFile, in labClass: LabClass, checkedAt due: Int64?) {
        let best = file.verification
        self.init(problem: best.cause, learner: best.learner.map(Self.shortened), lab: best.lab.map(Self.shortened))
        guard best.accepted, let activity = best.activity else { return }
        origin = best.origin
        attempts = file.attempts.map { attempt in
            Attempt(
                maxPoints: attempt.of ?? 0, passedSteps: attempt.steps?.count { $0.passed } ?? 0,
                history: attempt.activity?.history ?? [],
                isFromHome: !attempt.wasStarted(in: labClass), mode: attempt.mode.flatMap(Mode.init),
                written: attempt.written, labCase: attempt.labCase, unchecked: due.flatMap(attempt.unchecked))
        }
        help = ([HelpTaken(mode: best.mode ?? "", attempt: best.attempt, activity)] + (file.otherHelp ?? []))
            .filter { !$0.isEmpty }
        hasUnreliableClock = file.hasUnreliableClock
        if let steps = file.attempts.lazy.compactMap(\.unconfirmed).first {
            problem = Self.shortened("An earlier release recorded it, and \(steps.text).")
            doubt = .unconfirmed
        } else if hasUnreliableClock {
            doubt = .clock
        }
    }

    /// Truncates a field, since an uploaded file can have megabytes in any of them.
    fileprivate static func shortened(_ text: String) -> String {
        String(String.UnicodeScalarView(text.unicodeScalars.prefix(500)))
    }
}

extension Verification {
    /// The name in the journal, on which the seed depends.
    var recordedLearner: String { recordedAs ?? learner ?? "" }

    /// The points that a check at the due date would have led to; nil if it would have added none.
    fileprivate func unchecked(at due: Int64) -> Activity.Reached? {
        guard let uncheckedPoints, uncheckedPoints > 0 else { return nil }
        return Activity.Reached(clock: min(due, lastInput ?? due), points: score(deadline: due).points)
    }

    /// A retake can add a suffix to the salt.
    func wasStarted(in labClass: LabClass) -> Bool {
        salt?.hasPrefix(labClass.salt(learner: recordedLearner, lab: lab ?? "")) == true
    }

    /// The reason for a refusal, without the advice that is meant for a learner or for the command line.
    var cause: String? {
        guard !accepted else { return nil }
        var text = UploadResult.shortened(reason ?? "")
        for advice in [" Hand in ", " If you distributed ", " Run verify "] {
            if let found = text.firstRange(of: advice) { text.removeSubrange(found.lowerBound...) }
        }
        return text
    }
}
