import Foundation
import SystemIO

/// Why a request to a platform's service failed.
package struct ServiceError: Error, Sendable, Hashable, CustomStringConvertible {
    package enum Kind: Sendable, Hashable {
        /// The platform is down or throttling, or does not accept our key. Other requests would fail too.
        case unavailable(retryAfterSeconds: Int64?)
        /// A server error, which may concern only this request.
        case failed
        /// Repeating the request does not help until something changes. The status is nil if it was not sent.
        case refused(status: Int?)
    }

    package static let maxDetailLength = 200
    package static let maxRetryAfterSeconds: Int64 = 3_600

    package let kind: Kind
    /// Whole sentences.
    package let description: String
    /// The start of the platform's response, on one line.
    package let detail: String

    package init(_ kind: Kind, _ description: String, detail: String = "") {
        (self.kind, self.description, self.detail) = (kind, description, detail)
    }

    /// For a status other than 2xx.
    init(_ response: HTTPClient.Response, now: Int64) {
        let (status, detail): (Int, String) = (response.status, Self.detail(of: response))
        let delay: Int64? = Self.retryAfter(response, now: now)
        let answer: String = "HTTP \(status)" + (detail.isEmpty ? "" : ": \(detail)")
        // Canvas throttles with "403 Forbidden (Rate Limit Exceeded)".
        if status == 429 || (status == 403 && (delay != nil || detail.lowercased().contains("rate limit"))) {
            self.init(.unavailable(retryAfterSeconds: delay), "The platform is limiting requests (HTTP \(status)).")
        } else if [408, 502, 503, 504].contains(status) {
            self.init(.unavailable(retryAfterSeconds: delay), "The platform is unavailable (HTTP \(status)).")
        } else if status >= 500 {
            self.init(.failed, "The platform reported an internal error (HTTP \(status)).")
        } else {
            self.init(.refused(status: status), "The platform refused the request (\(answer)).", detail: detail)
        }
    }

    package static func withheld(_ scope: ServiceScope) -> ServiceError {
        ServiceError(
            .refused(status: nil),
            "ShardLab has no permission to \(scope.purpose). The platform's administrator can grant it.")
    }

    package var isRefusal: Bool { if case .refused = kind { true } else { false } }

    /// Each platform has its own error format, so this extracts the strings from any JSON. HTML is ignored.
    private static func detail(of response: HTTPClient.Response) -> String {
        let start: Data = response.body.prefix(16 << 10)
        let text: String =
            JSON(data: start).map { texts(in: $0).joined(separator: ", ") } ?? String(decoding: start, as: UTF8.self)
        let visible: [Unicode.Scalar] = text.unicodeScalars.map { scalar in
            let isHidden: Bool = [.control, .format].contains(scalar.properties.generalCategory)
            return isHidden || scalar.properties.isWhitespace ? " " : scalar
        }
        let line = String(String.UnicodeScalarView(visible.split(separator: " ").joined(separator: [" "])))
        return line.hasPrefix("<") ? "" : String(String.UnicodeScalarView(line.unicodeScalars.prefix(maxDetailLength)))
    }

    private static func texts(in value: JSON) -> [String] {
        if let message = value["message"].string { return [message] }
        guard case .object(let fields) = value else {
            return value.string.map { [$0] } ?? value.elements.flatMap(texts)
        }
        return fields.sorted { $0.key < $1.key }.flatMap { texts(in: $0.value) }
    }

    /// The header has either seconds or a date.
    private static func retryAfter(_ response: HTTPClient.Response, now: Int64) -> Int64? {
        guard let value = response.headers.first(where: { $0.name == "retry-after" })?.value else { return nil }
        let seconds: Int64? = Int64(value) ?? date(value).map { Int64($0.timeIntervalSince1970) - now }
        return seconds.map { min(max($0, 0), maxRetryAfterSeconds) }
    }

    /// Parses an HTTP date such as `Mon, 28 Sep 2026 08:10:05 GMT`.
    private static func date(_ text: String) -> Date? {
        let words: [Substring] = text.split(separator: " ")
        let months: [Substring] = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(separator: " ")
        guard text.count == 29, words.count == 6, let index = months.firstIndex(of: words[2]) else { return nil }
        return try? Date("\(words[3])-\(index < 9 ? "0" : "")\(index + 1)-\(words[1])T\(words[4])Z", strategy: .iso8601)
    }
}
