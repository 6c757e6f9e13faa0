package import LTI
import SQLDatabase
package import Storage

package enum ScoreState: String, Sendable, CaseIterable {
    case waiting
    case sent
    /// The platform refused the score. It is retried with backoff, after a launch, and on request.
    case refused
    /// The platform has a grade that we did not send, and keeps it.
    case kept
    /// Its learner has left or is staff now, or its column is gone.
    case suspended
}

/// The newest score of a learner for a column of the platform.
package struct QueuedScore: Sendable {
    package let classID: ClassID
    package let person: PersonID
    package let subject: String
    package let lineItem: Int64
    package let lineItemURL: String
    package let lab: String
    package let scopes: Set<ServiceScope>
    package let points: Double
    package let maxPoints: Double
    package let reached: Int64?
    /// Its timestamp for the platform. It also identifies this version of the row.
    package let stamp: Int64
    /// The last score that the platform has confirmed, and all that were queued after it.
    package let offered: [Score]
    /// The grade that the platform reported for our last score, if it differs.
    package let shown: Score?
    /// Whether the last score that the platform accepted has yet to be read back.
    package let needsReadBack: Bool
    /// The platform's grade before it accepted that score.
    package let previous: Score?
    package let wasSent: Bool
    /// The instructor wants it to replace whatever the platform has.
    package let replaces: Bool
    package let state: ScoreState
    package let problem: String?
    /// The number of consecutive attempts that ended in the current state.
    package let failures: Int

    /// `Score.empty` clears an earlier score.
    package var score: Score { Score(points, of: maxPoints) }

    /// The platform has accepted this exact score before.
    package var isConfirmed: Bool { wasSent && offered.count == 1 }

    /// Moodle puts the tool's type into the address of each column.
    package var isForMoodle: Bool { lineItemURL.contains("type_id=") }

    static let query = """
        SELECT score.*, url, lab, scopes FROM score CROSS JOIN line_item CROSS JOIN platform_service
        WHERE line_item.id = score.line_item AND platform_service.class = score.class
        """

    /// Such as "3 of 25" or "no grade".
    package static func text(_ points: Double, of maxPoints: Double) -> String {
        Score(points, of: maxPoints) == .empty ? "no grade" : "\(Points.text(points)) of \(Points.text(maxPoints))"
    }

    /// An entry of the column `offered`.
    static func entry(_ points: Double, of maxPoints: Double) -> String {
        "\(Points.text(points))/\(Points.text(maxPoints));"
    }

    private static func score(in entry: Substring) -> Score? {
        let numbers: [Double] = entry.split(separator: "/").compactMap { Double($0) }
        return numbers.count == 2 ? Score(numbers[0], of: numbers[1]) : nil
    }

    init(_ row: Row) throws {
        (classID, person) = (try row.decode(forColumn: "class"), try row.decode(forColumn: "person"))
        (subject, lab) = (try row.decode(forColumn: "subject"), try row.decode(forColumn: "lab"))
        (lineItem, lineItemURL) = (try row.decode(forColumn: "line_item"), try row.decode(forColumn: "url"))
        scopes = ServiceScope.all(in: try row.decode(forColumn: "scopes"))
        (points, maxPoints) = (try row.decode(forColumn: "points"), try row.decode(forColumn: "max_points"))
        (reached, stamp) = (try row.decode(forColumn: "reached"), try row.decode(forColumn: "stamp"))
        offered = try row.decode(String.self, forColumn: "offered").split(separator: ";").compactMap(Self.score(in:))
        shown = try row.decode(String?.self, forColumn: "shown").flatMap { Self.score(in: $0[...]) }
        let before: String? = try row.decode(forColumn: "previous")
        (needsReadBack, previous) = (before != nil, before.flatMap { Self.score(in: $0[...]) })
        (wasSent, replaces) = (try row.decode(forColumn: "was_sent"), try row.decode(forColumn: "replaces"))
        state = ScoreState(rawValue: try row.decode(forColumn: "state")) ?? .waiting
        (problem, failures) = (try row.decode(forColumn: "problem"), try row.decode(forColumn: "failures"))
    }
}

/// The outcome of an attempt to send a score.
package enum ScoreOutcome: Sendable, Hashable {
    case sent
    /// The platform accepted the score, which has yet to be read back. `previous` is the grade that it had before.
    case accepted(previous: Score?)
    /// The score was accepted, but the platform shows a different grade, for example because of a multiplier.
    case adjusted(Score, note: String)
    case failed(String)
    case refused(String)
    /// Repeated server errors for this score. It counts as refused, but is retried sooner because they may be temporary.
    case keepsFailing(String)
    case kept(String)
    /// The platform has one of our earlier scores or none, but with a later timestamp.
    case needsLaterTimestamp
}
