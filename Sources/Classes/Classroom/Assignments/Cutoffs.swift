/// When one person's work on an assignment stops counting. Times are seconds since 1970, and inclusive.
package struct Cutoffs: Sendable, Hashable, Codable {
    /// For full credit.
    package let due: Int64?
    /// For late credit. It is never before `due`, and nil only if that is.
    package let closes: Int64?
    /// In seconds.
    package let timeLimit: Int64?

    /// With the time limit counted from `start`, which is nil if the person has not started.
    package func started(at start: Int64?) -> Cutoffs {
        guard let start, let timeLimit else { return self }
        let end: Int64 = start + timeLimit
        return Cutoffs(due: min(due ?? end, end), closes: min(closes ?? end, end), timeLimit: timeLimit)
    }
}

/// More time for one person, in all present and future assignments of a class.
package struct Allowance: Sendable, Hashable {
    package static let daysRange = 0...365
    package static let percentRange = 0...500

    /// Added to due and closing dates.
    package let extraDays: Int
    /// Added to time limits.
    package let extraPercent: Int

    package init(extraDays: Int = 0, extraPercent: Int = 0) {
        (self.extraDays, self.extraPercent) = (extraDays, extraPercent)
    }
}
