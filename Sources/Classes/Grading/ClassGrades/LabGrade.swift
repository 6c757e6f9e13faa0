package import Classroom
package import Storage

/// One learner's result in one lab.
package struct LabGrade: Sendable, Hashable {
    package enum Source: Sendable, Hashable {
        case attempt(Int64)
        case upload(Int64)
    }

    /// The attempt that counts.
    package struct Work: Sendable, Hashable {
        package let source: Source
        /// Reached before the learner's deadline.
        package let points: Int
        package let maxPoints: Int
        /// When the points were reached, in seconds since 1970.
        package let reached: Int64?
        /// It was uploaded, and its seed does not come from the class.
        package let isFromHome: Bool
        package let state: VerificationState
    }

    /// Work that does not count.
    package enum Omission: Sendable, Hashable {
        /// An attempt in a modified copy of the lab.
        case modifiedCopy(attempt: Int64)
        /// An upload from home on which the instructor has not decided, in a class that does not count such work.
        case fromHome(upload: Int64)
    }

    /// Nil if there is only work that does not count.
    package internal(set) var work: Work?
    /// How many more points the learner would have without a deadline.
    package internal(set) var latePoints = 0
    /// In all attempts and modes, including practice.
    package internal(set) var help = HelpCount()
    package internal(set) var omissions: [Omission] = []
}

package struct HelpCount: Sendable, Hashable {
    package internal(set) var hints = 0
    package internal(set) var revealedBlanks = 0
    package internal(set) var solutions = 0

    /// Such as "2 hints, 1 solution"; empty if there was none.
    package var text: String { HelpSummary.text(hints: hints, revealedBlanks: revealedBlanks, solutions: solutions) }

    func combined(with other: HelpCount, by combine: (Int, Int) -> Int) -> HelpCount {
        HelpCount(
            hints: combine(hints, other.hints), revealedBlanks: combine(revealedBlanks, other.revealedBlanks),
            solutions: combine(solutions, other.solutions))
    }
}

/// Whether a replay has confirmed an attempt as it stands now.
package enum VerificationState: Sendable, Hashable {
    case unverified
    case verified
    /// It was verified, and has more inputs now.
    case changed
    case differs(reason: String)

    package init(_ result: UploadResult) { self = result.problem.map { .differs(reason: $0) } ?? .verified }

    package init(_ status: AttemptStatus, check: AttemptCheck?) {
        if let problem = check?.problem {
            self = .differs(reason: problem)
        } else if let check {
            self = check.inputs == status.inputs && check.points == status.points ? .verified : .changed
        } else {
            self = .unverified
        }
    }
}
