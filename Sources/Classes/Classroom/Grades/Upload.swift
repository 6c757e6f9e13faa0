package import LabEngine
package import LabFormat
import SQLDatabase
package import Storage

/// A submission that was made elsewhere and uploaded to a class.
package struct Upload: Sendable, Hashable {
    package let id: Int64
    /// Nil until it is matched to a member.
    package let person: PersonID?
    /// Includes the names of the archives that contained the file.
    package let fileName: String
    /// In seconds since 1970.
    package let uploaded: Int64
    /// Whether it counts, if the instructor has decided that for this file.
    package let decision: Bool?
    /// Whether it waits for a replay.
    package let isPending: Bool
    /// Nil before its first replay.
    package let result: UploadResult?
    /// See `MemberAttempt.sharedAnswers`.
    package let sharesAnswers: Bool
    /// Whether another learner has a file with the same attempt that is not excluded.
    private let isCopy: Bool

    static let columns = """
        id, person, file_name, uploaded, counts, is_pending, result, shares_answers, EXISTS (
            SELECT 1 FROM upload other WHERE other.class = upload.class AND other.origin = upload.origin
            AND other.person <> upload.person AND other.counts IS NOT FALSE) AS is_copy
        """

    init(_ row: Row) throws {
        id = try row.decode(forColumn: "id")
        person = try row.decode(forColumn: "person")
        fileName = try row.decode(forColumn: "file_name")
        uploaded = try row.decode(forColumn: "uploaded")
        decision = try row.decode(forColumn: "counts")
        isPending = try row.decode(forColumn: "is_pending")
        sharesAnswers = try row.decode(forColumn: "shares_answers")
        isCopy = try row.decode(forColumn: "is_copy")
        result = try row.decode(String?.self, forColumn: "result").map {
            try JSONLine.decode(UploadResult.self, from: $0)
        }
    }

    /// Whether one of its attempts counts: by the instructor's decision, or else by the class's setting.
    package func counts(_ attempt: UploadResult.Attempt, in schedule: Schedule) -> Bool {
        decision ?? (!needsDecision(attempt, in: schedule) && (schedule.labClass.countsHomeWork || !attempt.isFromHome))
    }

    /// Why its points cannot be trusted without a decision; nil if they can.
    package func doubt(in schedule: Schedule) -> String? {
        if isCopy { return "Somebody else handed in the same attempt." }
        switch result?.doubt {
        case .unconfirmed: return result?.problem
        case .clock where result?.lab.flatMap({ schedule.deadline(of: $0, for: person ?? 0) }) != nil:
            return "The due date cannot be applied, because its times are unreliable."
        case .clock, nil: return nil
        }
    }

    /// Whether there is a doubt, or the attempt may have broken the rules of its assignment, which nothing enforces
    /// outside the class.
    package func needsDecision(_ attempt: UploadResult.Attempt, in schedule: Schedule) -> Bool {
        if doubt(in: schedule) != nil { return true }
        guard let rules = result?.lab.flatMap(schedule.assignment) else { return false }
        return rules.isExam || rules.maxAttempts != nil || attempt.mode.map(rules.modes.contains) == false
    }
}

/// What the replay of an upload found.
package struct UploadResult: Sendable, Hashable, Codable {
    package struct Attempt: Sendable, Hashable, Codable {
        package let maxPoints: Int
        package let passedSteps: Int
        package let history: [Activity.Reached]
        /// Whether its seed does not come from the class.
        package let isFromHome: Bool
        /// Nil if an earlier release replayed it.
        package let mode: Mode?
        package let written: WrittenWork?
        package let labCase: String?
        /// Its points with the tasks that were done but not checked, at the due date that applied to its last replay.
        package let unchecked: Activity.Reached?

        package init(
            maxPoints: Int, passedSteps: Int, history: [Activity.Reached], isFromHome: Bool, mode: Mode? = nil,
            written: WrittenWork? = nil, labCase: String? = nil, unchecked: Activity.Reached? = nil
        ) {
            self.labCase = labCase
            self.unchecked = unchecked
            (self.maxPoints, self.passedSteps, self.written) = (maxPoints, passedSteps, written)
            (self.history, self.isFromHome, self.mode) = (history, isFromHome, mode)
        }

        package var points: Int { history.last?.points ?? 0 }
    }

    package enum Doubt: String, Sendable, Codable {
        case unconfirmed, clock
    }

    /// Why it was refused, or why it no longer replays although it was accepted.
    package var problem: String?
    /// The name in the file.
    package var learner: String?
    package var lab: String?
    /// The accepted attempts in the file, the best one first.
    package var attempts: [Attempt] = []
    /// The help taken in all of the learner's attempts on the lab, as stated in the file.
    package var help: [HelpTaken] = []
    /// The learner's clock was set back, or is ahead of the server's.
    package var hasUnreliableClock = false
    /// Nil for a file that an earlier release has accepted.
    package var doubt: Doubt?
    /// The same for all copies of its best attempt.
    package var origin: String?

    package init(problem: String?, learner: String?, lab: String?) {
        (self.problem, self.learner, self.lab) = (problem, learner, lab)
    }

    package var isRefused: Bool { attempts.isEmpty }
}
