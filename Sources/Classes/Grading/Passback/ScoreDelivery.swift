import Classroom
import LTI
import Synchronization

/// Sends the scores of one batch, without replacing a grade that came from elsewhere.
///
/// Canvas's `prioritize_non_tool_grade` cannot do that alone, because it also protects our own earlier score. So the
/// platform's grade is read first. That also finds a score that arrived although its request timed out, and one that
/// is newer than a restored backup.
///
/// An accepted score stays in the queue until a later batch has read it back, because Moodle may adjust it or hide it
/// behind an override.
final class ScoreDelivery: Sendable {
    private enum Existing {
        case unreadable
        case nothing
        /// A result that has lost our score. That is how Canvas reports an excuse, which any new score would remove.
        case cleared
        case grade(Score)

        var score: Score? { if case .grade(let score) = self { score } else { nil } }
    }

    /// After this many retries, a server error counts as a refusal, which is retried less often.
    private static let maxQuickRetries = 2
    /// The number of read-back retries, for a platform that takes a while to show a score.
    private static let maxReadBackRetries = 6

    private let client: ServiceClient
    /// Caches grades by line item, for a platform that responds with the grades of all learners.
    private let wholeColumns = Mutex<[Int64: [String: Score?]]>([:])

    init(_ client: ServiceClient) {
        self.client = client
    }

    /// - Throws: `ServiceError` if a retry may succeed.
    func send(_ queued: QueuedScore) throws -> ScoreOutcome {
        guard queued.scopes.contains(.scores) else { return .refused(ServiceError.withheld(.scores).description) }
        let existing: Existing = try existingGrade(for: queued, mayBeCached: true)
        // Send even if the platform has the right points: an earlier score may still be in flight, and only a later
        // timestamp keeps it from being applied.
        let outcome: ScoreOutcome? = Self.outcome(of: queued, given: existing)
        if let outcome, outcome != .sent || queued.offered.count == 1 || queued.score == .empty { return outcome }
        if case .unreadable = existing, queued.isConfirmed { return .sent }
        if queued.needsReadBack, queued.isConfirmed { return Self.notShown(queued, but: existing.score) }
        let isFirst: Bool =
            switch existing {
            case .nothing: !queued.wasSent
            case .unreadable: !queued.wasSent && queued.offered.dropLast().allSatisfy { $0 == Score.empty }
            case .cleared, .grade: false
            }
        let message = ScoreMessage(
            subject: queued.subject, score: queued.score, timestamp: queued.stamp,
            submitted: queued.reached.map { min(max($0, 0), queued.stamp) },
            isNewSubmission: Self.isSubmission(queued, given: existing),
            keepsExistingGrade: isFirst && !queued.replaces)
        do {
            try client.send(message, to: queued.lineItemURL)
            if case .unreadable = existing { return .sent }
            return .accepted(previous: existing.score)
        } catch let error as ServiceError where error.isOutdatedScore {
            let existing: Existing = try existingGrade(for: queued, mayBeCached: false)
            if case .unreadable = existing, !queued.replaces {
                return .kept("The platform already has this score or a later grade. ShardLab cannot read which.")
            }
            return Self.outcome(of: queued, given: existing) ?? .needsLaterTimestamp
        } catch let error as ServiceError where error.isRefusal {
            return .refused(Self.explanation(of: error))
        } catch let error as ServiceError where error.kind == .failed {
            if case .unreadable = existing { throw error }
            return Self.outcome(of: queued, afterServerError: error)
        }
    }

    /// Whether these are the first points that the platform gets from us. A zero is only a grade: as a submission, it
    /// would count as work that was handed in.
    private static func isSubmission(_ queued: QueuedScore, given existing: Existing) -> Bool {
        guard queued.points > 0, !queued.isConfirmed else { return false }
        let offeredPoints = queued.offered.dropLast().contains { $0.given > 0 }
        return switch existing {
        case .nothing: !offeredPoints || !queued.wasSent
        case .grade(let grade): grade.given == 0 || !(offeredPoints || grade.matches(queued.score))
        case .unreadable, .cleared: !offeredPoints
        }
    }

    /// The platform has just listed its grades, so it is not down. Moodle returns HTTP 500 for a locked column.
    private static func outcome(of queued: QueuedScore, afterServerError error: ServiceError) -> ScoreOutcome {
        let isRepeated: Bool = queued.failures >= maxQuickRetries && queued.problem == error.description
        guard isRepeated || queued.state == .refused else { return .failed(error.description) }
        return .keepsFailing("\(error.description) Check whether this grade or its column is locked, then send again.")
    }

    /// Nil if the score has to be sent.
    private static func outcome(of queued: QueuedScore, given existing: Existing) -> ScoreOutcome? {
        if queued.score == .empty, existing.score == nil { return outcome(ofClearing: queued, given: existing) }
        if case .cleared = existing, !queued.replaces, !mayFillEmptyResult(queued) {
            let mayStillAppear = queued.needsReadBack && queued.isConfirmed && queued.previous == nil
            return mayStillAppear
                ? notShown(queued, but: nil)
                : .kept("The learner was excused on the platform, or the grade was deleted there.")
        }
        guard case .grade(let grade) = existing else { return nil }
        // A difference of one point is never rounding, even in a column with a small maximum.
        let scaled: Double = grade.given / grade.maximum * queued.maxPoints
        if grade.matches(queued.score), abs(scaled - queued.points) < 0.5 { return .sent }
        // On other platforms the change may be a manual grade, which the next score would replace. Moodle protects
        // those.
        let isAdjusted: Bool = queued.isForMoodle && queued.needsReadBack && grade != queued.previous
        if isAdjusted || queued.shown.map(grade.matches) == true {
            return queued.isConfirmed ? .adjusted(grade, note: "The platform shows it as \(text(grade)).") : nil
        }
        if queued.needsReadBack, queued.isConfirmed, grade == queued.previous { return notShown(queued, but: grade) }
        if queued.replaces || queued.offered.contains(where: grade.matches) { return nil }
        guard queued.isForMoodle, queued.wasSent else {
            return .kept("The platform has \(text(grade)), which was entered there or is newer.")
        }
        // A new multiplier looks like an override. Moodle protects overrides itself, so the read-back can tell them
        // apart. It does not protect a better score that we sent before a backup was restored.
        if !queued.isConfirmed, scaled < queued.points { return nil }
        return .kept("The platform has \(text(grade)), which was entered there, is newer, or has a new multiplier.")
    }

    /// For an empty score, if the platform reports no grade. Nil if it has to be sent.
    private static func outcome(ofClearing queued: QueuedScore, given existing: Existing) -> ScoreOutcome? {
        switch existing {
        case .cleared:
            let isOwn: Bool = queued.isConfirmed && queued.shown != Score.empty
            return isOwn ? .sent : .adjusted(.empty, note: "The grade was already excused or deleted there.")
        case .nothing:
            // An empty override in Moodle hides our score. Canvas does not report a grade that precedes our first score.
            return queued.isForMoodle && queued.wasSent && !queued.isConfirmed ? nil : .sent
        case .unreadable where queued.wasSent && !queued.isConfirmed && !queued.replaces:
            return .kept("ShardLab cannot read this grade, so it has not cleared it.")
        case .unreadable, .grade:
            return queued.wasSent ? nil : .sent
        }
    }

    /// Whether we have cleared our last score. If the platform had removed it first, that may be an excuse, which a
    /// zero must not replace.
    private static func mayFillEmptyResult(_ queued: QueuedScore) -> Bool {
        queued.offered.contains(.empty) && (queued.points > 0 || queued.shown != Score.empty)
    }

    private static func notShown(_ queued: QueuedScore, but grade: Score?) -> ScoreOutcome {
        let problem = "The platform accepted the score, but still shows \(grade.map(text) ?? "no grade")."
        if queued.isForMoodle { return .kept("\(problem) If that is an override, clear it there, then send again.") }
        return queued.failures < maxReadBackRetries ? .failed(problem) : .kept(problem)
    }

    private static func text(_ grade: Score) -> String {
        QueuedScore.text(grade.given, of: grade.maximum)
    }

    private func existingGrade(for queued: QueuedScore, mayBeCached: Bool) throws -> Existing {
        guard queued.scopes.contains(.results) else { return .unreadable }
        do {
            let cached = mayBeCached ? wholeColumns.withLock { $0[queued.lineItem] } : nil
            let grades = try cached ?? client.results(in: queued.lineItemURL, of: queued.subject)
            if grades.count > 1 { wholeColumns.withLock { $0[queued.lineItem] = grades } }
            guard let result = grades[queued.subject] else { return .nothing }
            return result.map(Existing.grade) ?? (queued.wasSent && !queued.isForMoodle ? .cleared : .nothing)
        } catch let error as ServiceError where error.isRefusal {
            return .unreadable
        }
    }

    private static func explanation(of error: ServiceError) -> String {
        guard case .refused(let status?) = error.kind else { return error.description }
        let detail: String = error.detail.lowercased()
        if detail.contains("unpublished") { return "The assignment is not published. Publish it, then send again." }
        if detail.contains("not a student") { return "This person is not a student of the course." }
        if detail.contains("concluded") { return "The course has ended on the platform." }
        let hint: String? =
            switch status {
            case 400: "Check that this person is a student of the course."
            case 401, 403: "Check that ShardLab has permission to send grades to this column."
            case 404, 410: "The column may have been deleted."
            default: nil
            }
        return [error.description, hint].compactMap(\.self).joined(separator: " ")
    }
}
