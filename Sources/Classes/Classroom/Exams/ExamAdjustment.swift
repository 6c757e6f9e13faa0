import SQLDatabase

/// One change to the time in an exam. Adjustments apply in the order in which they were made, to the time that the rules
/// give. So they add up, outlast a change of the rules, and can be undone one by one. Times are seconds since 1970.
package struct ExamAdjustment: Sendable, Hashable, Codable {
    package enum Kind: String, Sendable, Codable {
        /// More time for one learner.
        case minutes
        /// More time for every clock and window that had not ended when it was made.
        case minutesForAll
        /// The same for those that had not ended when the outage began.
        case outage
        /// The learner has ended their sitting.
        case handIn
        /// Staff have ended it.
        case end
    }

    /// `.max` until it is stored.
    package private(set) var id = Int64.max
    package let kind: Kind
    package let seconds: Int64
    /// Set for minutes that were added after the end, which count from then.
    package let earliestEnd: Int64?
    /// 0 if it is from before 0.15.0.
    package let made: Int64

    package init(_ kind: Kind, seconds: Int64 = 0, earliestEnd: Int64? = nil, made: Int64) {
        self.kind = kind
        self.seconds = seconds
        self.earliestEnd = earliestEnd
        self.made = made
    }

    init(_ row: Row) throws {
        id = try row.decode(forColumn: "id")
        kind = Kind(rawValue: try row.decode(forColumn: "kind")) ?? .minutes
        seconds = try row.decode(forColumn: "seconds")
        earliestEnd = try row.decode(forColumn: "earliest_end")
        made = try row.decode(forColumn: "made")
    }

    package var stopsClock: Bool { kind == .handIn || kind == .end }

    /// When the outage began, or else when it was made.
    package var began: Int64 { kind == .outage ? made - seconds : made }

    fileprivate func extending(_ end: Int64) -> Int64 {
        kind == .minutes || end >= began ? max(end + seconds, earliestEnd ?? .min) : end
    }
}

extension [ExamAdjustment] {
    /// The seconds that a time limit gains whenever its clock starts.
    var ownSeconds: Int64 { reduce(0) { $0 + ($1.kind == .minutes ? $1.seconds : 0) } }

    /// Moves the closing time of a window.
    func closing(_ closes: Int64, opens: Int64) -> Int64 {
        filter { $0.kind == .minutes || !$0.stopsClock && opens < $0.made }.reduce(closes) { $1.extending($0) }
    }

    /// The last second of a clock; nil if it has no limit and has not been stopped.
    ///
    /// - Parameter limit: Includes `ownSeconds`.
    func endOfClock(started: Int64, limit: Int64?) -> Int64? {
        var end = limit.map { started + $0 - ownSeconds }
        var isStopped = false
        for adjustment in self {
            switch adjustment.kind {
            case .handIn, .end:
                end = Swift.min(end ?? .max, adjustment.made)
                isStopped = true
            case .minutes:
                end = end.map(adjustment.extending)
                isStopped = false
            case .minutesForAll, .outage:
                guard !isStopped, started <= adjustment.made else { continue }
                // A clock that started during an outage gets back the time since its start.
                let unaffected = Swift.max(started - adjustment.began, 0)
                end = end.map { adjustment.extending($0) - unaffected }
            }
        }
        return end
    }
}
