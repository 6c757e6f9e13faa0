import Foundation
import SystemIO

/// Points out of a maximum. A platform scales them to its column.
package struct Score: Sendable, Hashable {
    package let given: Double
    package let maximum: Double

    /// No grade. Sending it clears the platform's grade. It `matches` no score.
    package static let empty = Score(0, of: 0)

    package init(_ given: Double, of maximum: Double) {
        (self.given, self.maximum) = (given, maximum)
    }

    /// Whether both are the same share of their maximum, apart from rounding to two decimals.
    package func matches(_ other: Score) -> Bool {
        abs(given / maximum - other.given / other.maximum) <= 0.005_1 / max(min(maximum, other.maximum), 1)
    }
}

/// A score for one learner. Times are seconds since 1970.
package struct ScoreMessage: Sendable {
    package let subject: String
    package let score: Score
    /// A platform refuses a score that is older than the one it has.
    package let timestamp: Int64
    /// The time from which Canvas decides whether the work is late.
    package var submitted: Int64?
    /// In Canvas, it uses up one of the assignment's attempts.
    package var isNewSubmission: Bool
    /// Canvas then keeps any grade that it has, even one that we sent.
    package let keepsExistingGrade: Bool

    package init(
        subject: String, score: Score, timestamp: Int64, submitted: Int64?, isNewSubmission: Bool,
        keepsExistingGrade: Bool
    ) {
        (self.subject, self.score, self.timestamp, self.submitted) = (subject, score, timestamp, submitted)
        (self.isNewSubmission, self.keepsExistingGrade) = (isNewSubmission, keepsExistingGrade)
    }

    private var activityProgress: JSON {
        if score.given == 0, submitted == nil { return "Initialized" }
        return score.given >= score.maximum ? "Completed" : "Submitted"
    }

    /// Canvas and Moodle only take points that are `FullyGraded`. A message without points clears the grade.
    var json: JSON {
        let isGraded: Bool = score != .empty
        let given: JSON = isGraded ? .number(score.given) : .null
        let maximum: JSON = isGraded ? .number(score.maximum) : .null
        let gradingProgress: JSON = isGraded ? "FullyGraded" : "NotReady"
        return [
            "userId": .string(subject), "scoreGiven": given, "scoreMaximum": maximum,
            "timestamp": Self.date(timestamp), "gradingProgress": gradingProgress,
            "activityProgress": activityProgress,
            "submission": submitted.map { ["submittedAt": Self.date($0)] } ?? .null,
            "https://canvas.instructure.com/lti/submission": [
                "new_submission": .bool(isNewSubmission), "prioritize_non_tool_grade": .bool(keepsExistingGrade),
            ],
        ]
    }

    private static func date(_ seconds: Int64) -> JSON {
        .string(Date(timeIntervalSince1970: Double(seconds)).ISO8601Format().replacing("Z", with: ".000+00:00"))
    }
}

extension ServiceClient {
    package func send(_ message: ScoreMessage, to lineItem: String) throws {
        var message: ScoreMessage = message
        do {
            _ = try send(
                to: Self.url(of: "scores", in: lineItem), scope: .scores,
                headers: ["Content-Type": "application/vnd.ims.lis.v1.score+json"], body: message.json.data)
        } catch let error as ServiceError {
            // Retry without the field that Canvas rejected.
            if message.isNewSubmission, error.detail.contains("attempts") {
                message.isNewSubmission = false
            } else if message.submitted != nil, error.detail.contains("submitted_at") {
                message.submitted = nil
            } else {
                throw error
            }
            try send(message, to: lineItem)
        }
    }

    /// The grades in a column, by subject; nil for a result without a score. Open edX ignores `subject`, and lists
    /// those of all learners.
    package func results(in lineItem: String, of subject: String) throws -> [String: Score?] {
        let base: String = Self.url(of: "results", in: lineItem)
        let url = "\(base)\(base.contains("?") ? "&" : "?")user_id=\(Self.encoded(subject))"
        var (scores, count): ([String: Score?], Int) = ([:], 0)
        try forEachPage(at: url, scope: .results, type: "application/vnd.ims.lis.v2.resultcontainer+json") { page in
            // Anything other than a list counts as a refusal, so that it does not hold up the scores.
            guard case .array = page else {
                throw ServiceError(.refused(status: nil), "The platform's response is not a list of grades.")
            }
            for result in try Self.list(page, count: &count, limit: Self.maxMembers, of: "grades") {
                let maximum: Double = Self.number(result["resultMaximum"]) ?? 1
                guard let subject = Self.subject(result["userId"]), maximum > 0 else { continue }
                scores.updateValue(Self.number(result["resultScore"]).map { Score($0, of: maximum) }, forKey: subject)
            }
        }
        return scores
    }

    private static func number(_ value: JSON) -> Double? {
        (value.number ?? value.string.flatMap { Double($0) }).flatMap { abs($0) < 1e9 ? $0 : nil }
    }

    /// Moodle's line items have a query, which stays at the end.
    static func url(of service: String, in lineItem: String) -> String {
        let path: Substring = lineItem.prefix { $0 != "?" }
        return "\(path)\(path.hasSuffix("/") ? "" : "/")\(service)\(lineItem[path.endIndex...])"
    }
}

extension ServiceError {
    /// Whether a score was refused because the platform has one with the same or a later timestamp.
    package var isOutdatedScore: Bool {
        let words: String = detail.lowercased()
        return kind == .refused(status: 409) || (kind == .refused(status: 400) && words.contains("timestamp"))
    }
}
