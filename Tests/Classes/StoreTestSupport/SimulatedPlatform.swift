package import Classroom
package import Foundation
package import LTI
import SQLDatabase
import Storage
package import Synchronization
package import SystemIO

/// Simulates the LTI services of Canvas, Moodle or Open edX, including their differences. It has its own clock.
package final class SimulatedPlatform: Sendable {
    package enum Product: CaseIterable, Sendable {
        case canvas, moodle, openEdX
    }

    package struct Grade: Sendable {
        /// The grade before Moodle's multiplier and override. Nil if it is cleared, or the learner is excused.
        package var percent: Double?
        /// The score that the result service reports. Canvas changes it even if it keeps the grade.
        package var result: Double?
        package var timestamp: Int64
        package var submissions = 0
        /// The submission time. Canvas sets it only for a new submission, and uses it to decide whether work is late.
        package var submitted: Int64?
    }

    package struct Request: Sendable {
        package let url: String
        package let headers: [String: String]
        package let body: Data?

        package var isScore: Bool { url.contains("/scores") }
        package var json: JSON { body.flatMap(JSON.init(data:)) ?? .null }
    }

    package struct State: Sendable {
        package var now: Int64 = 1_790_582_400
        package var scopes = Set<ServiceScope>(ServiceScope.allCases)
        /// The resource ids of the line items, whose numbers start at 0.
        package var lineItems: [String?] = ["t/base"]
        package var opens: String?
        package var due: String?
        package var members: [JSON] = []
        /// Keyed by line item number and subject, such as `0 ada`.
        package var grades: [String: Grade] = [:]
        package var attemptLimit = Int.max
        /// Moodle accepts scores for these subjects, and keeps reporting the override, which may be empty.
        package var overrides: [String: Double?] = [:]
        package var multiplier: Double = 1
        package var tokens: [String: (scope: String, expires: Int64)] = [:]
        package var requests: [Request] = []
    }

    /// Intercepts a request. The second argument runs the platform's normal handler.
    package typealias Fault = @Sendable (Request, () -> HTTPClient.Response) throws -> HTTPClient.Response

    package let product: Product
    package let origin: String
    package let state = Mutex(State())
    package let fault = Mutex<Fault?>(nil)

    package init(_ product: Product, origin: String = "https://lms.example") {
        (self.product, self.origin) = (product, origin)
    }

    package var now: Int64 { state.withLock { $0.now } }
    package var requests: [Request] { state.withLock { $0.requests } }
    package var scores: [JSON] { requests.filter(\.isScore).map(\.json) }
    package var query: String { product == .moodle ? "?type_id=7" : "" }

    /// Generating a key takes longer than most tests, so they share one.
    private static let toolKey = Result { try SigningKey.generate() }

    /// Returns the platform's id. Also gives the store a signing key, if it has none.
    package func register(in classes: ClassStore) throws -> Int64 {
        let key: SigningKey = try Self.toolKey.get()
        try classes.progress.write { db in
            guard try Int.fetchOne(db, sql: "SELECT COUNT(*) FROM tool_key") == 0 else { return }
            try db.execute(
                sql: "INSERT INTO tool_key (id, private_key, created) VALUES (?, ?, 0)", arguments: [key.id, key.der])
        }
        let settings = LearningPlatform(
            name: "Campus", issuer: origin, clientID: "tool", authURL: "\(origin)/auth", tokenURL: "\(origin)/token",
            jwksURL: "\(origin)/jwks", deployments: ["1"])
        return try classes.register(settings, clock: 0).id
    }

    package func lineItem(_ number: Int) -> String {
        "\(origin)\(product == .openEdX ? "/lti-ags" : "")/items/\(number)\(query)"
    }

    /// The grade that the platform's gradebook shows.
    package func percent(of subject: String, in item: Int = 0) -> Double? {
        state.withLock { state in
            if let override = state.overrides[subject] { return override }
            return state.grades["\(item) \(subject)"]?.percent.map { $0 * state.multiplier }
        }
    }

    /// Edits the gradebook, which creates an override in Moodle. In Canvas, nil excuses the learner until the next score.
    package func enter(_ percent: Double?, for subject: String) {
        state.withLock { state in
            var grade = state.grades["0 \(subject)"] ?? Grade(timestamp: state.now)
            if product == .moodle {
                state.overrides[subject] = .some(percent)
            } else {
                (grade.percent, grade.result, grade.timestamp) = (percent, percent, state.now)
            }
            state.grades["0 \(subject)"] = grade
        }
    }

    package func setFault(_ new: Fault?) { fault.withLock { $0 = new } }

    package func send(_ url: String, _ headers: [String: String], _ body: Data?) throws -> HTTPClient.Response {
        let request = Request(url: url, headers: headers, body: body)
        state.withLock { $0.requests.append(request) }
        let handle: () -> HTTPClient.Response = { self.state.withLock { self.answer(request, &$0) } }
        return try fault.withLock { $0 }?(request, handle) ?? handle()
    }

    package static func reply(_ status: Int, _ body: JSON = .null, _ headers: [(String, String)] = [])
        -> HTTPClient.Response
    {
        HTTPClient.Response(status: status, headers: headers, body: body == .null ? Data() : body.data)
    }

    private func answer(_ request: Request, _ state: inout State) -> HTTPClient.Response {
        let url: URLComponents = URLComponents(string: request.url) ?? URLComponents()
        let path: [Substring] = url.path.split(separator: "/").filter { $0 != "lti-ags" }
        let parameter: (String) -> String? = { name in url.queryItems?.first { $0.name == name }?.value }
        if path == ["token"] { return token(for: request, &state) }
        let bearer = String((request.headers["Authorization"] ?? "").dropFirst("Bearer ".count))
        guard let token = state.tokens[bearer], token.expires > state.now else { return Self.reply(401) }
        guard product != .moodle || parameter("type_id") == "7" else { return Self.reply(400) }
        let page: Int = parameter("page").flatMap { Int($0) } ?? 0
        switch (path.count, path.last, ServiceScope(rawValue: token.scope)) {
        case (1, "members", .members):
            return self.page(page, of: state.members, size: 50, at: "members") { ["members": $0] }
        case (1, "items", .readLineItems), (1, "items", .lineItems):
            let opens: JSON = state.opens.map(JSON.string) ?? .null
            let due: JSON = state.due.map(JSON.string) ?? .null
            let items: [JSON] = state.lineItems.enumerated().compactMap { number, id in
                id.map {
                    [
                        "id": .string(lineItem(number)), "resourceId": .string($0), "label": "Column \(number)",
                        "startDateTime": opens, "endDateTime": due,
                    ]
                }
            }
            return self.page(page, of: items, size: 10, at: "items") { $0 }
        case (3, "results", .results):
            let results: [JSON] = state.grades.compactMap { key, grade in
                let (item, subject) = (key.prefix { $0 != " " }, String(key.drop { $0 != " " }.dropFirst()))
                guard item == path[1], product == .openEdX || subject == parameter("user_id") else { return nil }
                let shown: Double? = state.overrides[subject] ?? grade.result.map { $0 * state.multiplier }
                guard shown != nil || product != .openEdX else { return nil }
                return [
                    "userId": .string(subject), "resultScore": shown.map(JSON.number) ?? .null,
                    "resultMaximum": .number(100),
                ]
            }
            return Self.reply(200, .array(results))
        case (3, "scores", .scores): return take(request, item: Int(path[1]) ?? 0, &state)
        default: return Self.reply(403)
        }
    }

    private func page(_ page: Int, of all: [JSON], size: Int, at path: String, body: (JSON) -> JSON)
        -> HTTPClient.Response
    {
        let base = "\(origin)/\(path)\(query.isEmpty ? "?" : "\(query)&")page="
        let next: String = all.count > (page + 1) * size ? ",<\(base)\(page + 1)>; rel=\"next\"" : ""
        let elements = [JSON](all.dropFirst(page * size).prefix(size))
        return Self.reply(200, body(.array(elements)), [("link", "<\(base)\(page)>; rel=\"current\"\(next)")])
    }

    private func token(for request: Request, _ state: inout State) -> HTTPClient.Response {
        let form: [URLQueryItem] =
            URLComponents(string: "?" + String(decoding: request.body ?? Data(), as: UTF8.self))?.queryItems ?? []
        let field: (String) -> String = { name in form.first { $0.name == name }?.value ?? "" }
        let claims: JSON = (try? JWT(field("client_assertion")))?.claims ?? .null
        // The platform's clock is slightly behind the tool's.
        guard claims["aud"].string == request.url, claims["iat"].number ?? .infinity <= Double(state.now - 5),
            claims["exp"].number ?? 0 > Double(state.now), field("grant_type") == "client_credentials"
        else { return Self.reply(400, ["error": "invalid_client"]) }
        let isGranted: Bool = ServiceScope.all(in: field("scope")).isSubset(of: state.scopes)
        guard isGranted || product == .openEdX else { return Self.reply(400, ["error": "invalid_scope"]) }
        let (token, scope): (String, String) = (UUID().uuidString, isGranted ? field("scope") : "")
        state.tokens[token] = (scope, state.now + 3_600)
        return Self.reply(200, ["access_token": .string(token), "expires_in": .number(3_600), "scope": .string(scope)])
    }

    private func take(_ request: Request, item: Int, _ state: inout State) -> HTTPClient.Response {
        let score: JSON = request.json
        let seconds: (JSON) -> Int64? = { text in
            let date: Date? = try? Date.ISO8601FormatStyle(includingFractionalSeconds: true).parse(text.string ?? "")
            return date.map { Int64($0.timeIntervalSince1970) }
        }
        let canvasError: (Int, String) -> HTTPClient.Response = { Self.reply($0, ["errors": ["message": .string($1)]]) }
        guard request.headers["Content-Type"] == "application/vnd.ims.lis.v1.score+json",
            let timestamp = seconds(score["timestamp"])
        else { return Self.reply(400) }
        var percent: Double?
        if let given = score["scoreGiven"].number {
            guard let maximum = score["scoreMaximum"].number, maximum > 0 else { return Self.reply(400) }
            if score["gradingProgress"] == "FullyGraded" { percent = (given / maximum * 10_000).rounded() / 100 }
        }
        guard state.lineItems[item] != nil else { return Self.reply(404) }
        let key = "\(item) \(score["userId"].string ?? "")"
        let old: Grade? = state.grades[key]
        if let old, timestamp < old.timestamp || (timestamp == old.timestamp && product != .canvas) {
            switch product {
            case .canvas: return canvasError(400, "Provided timestamp is before last updated timestamp")
            case .moodle: return Self.reply(409)
            case .openEdX: return Self.reply(400, ["timestamp": ["Score already exists for the provided timestamp"]])
            }
        }
        var grade = Grade(percent: percent, result: percent, timestamp: timestamp, submissions: old?.submissions ?? 0)
        // Without points, Open edX only clears the result.
        if product == .openEdX, percent == nil { grade.percent = old?.percent }
        if product == .canvas {
            let options: JSON = score["https://canvas.instructure.com/lti/submission"]
            if seconds(score["submission"]["submittedAt"]) ?? 0 > state.now + 60 {
                return canvasError(400, "Provided submitted_at timestamp is in the future")
            }
            grade.submitted = old?.submitted
            if options["new_submission"] != false, score["activityProgress"] != "Initialized" {
                grade.submissions += 1
                grade.submitted = seconds(score["submission"]["submittedAt"]) ?? state.now
            }
            guard grade.submissions <= state.attemptLimit else {
                return canvasError(422, "The maximum number of allowed attempts has been reached")
            }
            if let kept = old?.percent, percent != nil, options["prioritize_non_tool_grade"] == true {
                grade.percent = kept
            }
        }
        state.grades[key] = grade
        return Self.reply(200)
    }
}
