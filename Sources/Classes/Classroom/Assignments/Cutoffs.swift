/// When one person's work on an assignment stops counting. Times are seconds since 1970, and inclusive.
package struct Cutoffs: Sendable, Hashable, Codable {
    /// The cutoff for full credit.
    package let due: Int64?
    /// The cutoff for late credit. It is never before `due`, and is nil only if `due` is.
    package let closes: Int64?
    /// In seconds.
    package let timeLimit: Int64?
    /// The adjustments that `started(at:)` applies to the clock.
    var adjustments: [ExamAdjustment] = []

    package static let unlimited = Cutoffs(due: nil, closes: nil, timeLimit: nil)

    /// Applies the time limit, counted from `start`, which is nil if the person has not started.
    package func started(at start: Int64?) -> Cutoffs {
        ending(at: start.flatMap { adjustments.endOfClock(started: $0, limit: timeLimit) })
    }

    /// Caps both cutoffs at `end`, and the due date also at `lastDue`.
    package func ending(at end: Int64?, due lastDue: Int64? = nil) -> Cutoffs {
        guard let end else { return self }
        return Cutoffs(due: min(due ?? end, lastDue ?? end, end), closes: min(closes ?? end, end), timeLimit: timeLimit)
    }
}

/// More time for one person, in all present and future assignments of a class.
package struct Allowance: Sendable, Hashable {
    package static let daysRange = 0...365
    package static let percentRange = 0...500

    /// Added to due and closing dates, except those of exams.
    package let extraDays: Int
    /// Added to time limits. The due and closing dates move by the same number of minutes.
    package let extraPercent: Int

    package init(extraDays: Int = 0, extraPercent: Int = 0) {
        (self.extraDays, self.extraPercent) = (extraDays, extraPercent)
    }
}
