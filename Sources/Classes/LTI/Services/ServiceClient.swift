package import Foundation
import Synchronization
import SystemIO

/// Calls the services of one platform, and caches its access tokens. Its methods block.
package final class ServiceClient: Sendable {
    /// `HTTPClient.send`, or a simulated platform.
    package typealias Transport =
        @Sendable (_ url: String, _ headers: [String: String], _ body: Data?) throws -> HTTPClient.Response

    private struct Grant {
        /// Nil if the scope is withheld.
        let token: String?
        let expires: Int64
    }

    /// A platform refuses an assertion from the future, and its clock may be behind ours.
    private static let backdatingSeconds: Int64 = 30
    private static let assertionSeconds: Int64 = 300
    /// Short, so that "Send again" works right after an administrator has granted the scope.
    private static let withheldSeconds: Int64 = 3

    package let platform: LearningPlatform
    private let transport: Transport
    private let key: @Sendable () throws -> SigningKey
    let now: @Sendable () -> Int64
    /// Locked during a token request, so that parallel requests share its result.
    private let grants = Mutex<[ServiceScope: Grant]>([:])

    package init(
        _ platform: LearningPlatform, transport: Transport? = nil, key: @escaping @Sendable () throws -> SigningKey,
        now: @escaping @Sendable () -> Int64
    ) {
        let client: HTTPClient = platform.client
        self.transport = transport ?? { try client.send(to: $0, headers: $1, body: $2) }
        (self.platform, self.key, self.now) = (platform, key, now)
    }

    /// Drops cached refusals, because an administrator may have granted the scopes since.
    package func forgetWithheldScopes() {
        grants.withLock { $0 = $0.filter { $0.value.token != nil } }
    }

    /// Sends a request with an access token. Throws unless the status is 2xx.
    func send(
        to url: String, scope: ServiceScope, headers: [String: String], body: Data? = nil
    ) throws -> HTTPClient.Response {
        guard let origin = Origin(url) else {
            throw ServiceError(.refused(status: nil), "The platform gave an address that is not a valid HTTPS URL.")
        }
        guard platform.origins.contains(origin) else {
            throw ServiceError(
                .refused(status: nil),
                "\(origin) is not a registered address of the platform. "
                    + "An administrator can add it with shardlab lti update --service-origin.")
        }
        var headers: [String: String] = headers
        let first: String = try token(for: scope, replacing: nil)
        headers["Authorization"] = "Bearer \(first)"
        var response: HTTPClient.Response = try exchange(url, headers, body)
        if response.status == 401 {
            headers["Authorization"] = "Bearer \(try token(for: scope, replacing: first))"
            response = try exchange(url, headers, body)
        }
        guard (200..<300).contains(response.status) else { throw ServiceError(response, now: now()) }
        return response
    }

    private func exchange(_ url: String, _ headers: [String: String], _ body: Data?) throws -> HTTPClient.Response {
        do {
            return try transport(url, headers, body)
        } catch {
            throw ServiceError(.unavailable(retryAfterSeconds: nil), "\(error)")
        }
    }

    private func token(for scope: ServiceScope, replacing refused: String?) throws -> String {
        let token: String? = try grants.withLock { grants in
            if let known = grants[scope], known.expires > now(), refused == nil || known.token != refused {
                return known.token
            }
            let grant: Grant = try requestToken(for: scope)
            grants[scope] = grant
            return grant.token
        }
        guard let token else { throw ServiceError.withheld(scope) }
        return token
    }

    /// One scope at a time, because Canvas refuses the whole request if one of several is withheld.
    private func requestToken(for scope: ServiceScope) throws -> Grant {
        let start: Int64 = now()
        let assertion: String = try key().sign([
            "iss": .string(platform.clientID), "sub": .string(platform.clientID),
            "aud": .string(platform.audience ?? platform.tokenURL),
            "iat": .number(Double(start - Self.backdatingSeconds)),
            "exp": .number(Double(start + Self.assertionSeconds)), "jti": .string(UUID().uuidString),
        ])
        let fields: [(String, String)] = [
            ("grant_type", "client_credentials"),
            ("client_assertion_type", "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"),
            ("client_assertion", assertion), ("scope", scope.rawValue),
        ]
        let form: String = fields.map { "\($0)=\(Self.encoded($1))" }.joined(separator: "&")
        let headers: [String: String] = [
            "Content-Type": "application/x-www-form-urlencoded", "Accept": "application/json",
        ]
        let response: HTTPClient.Response = try exchange(platform.tokenURL, headers, Data(form.utf8))
        let answer: JSON = response.json
        let withheld = Grant(token: nil, expires: start + Self.withheldSeconds)
        if answer["error"].string == "invalid_scope" { return withheld }
        guard response.status == 200, let token = answer["access_token"].string else { throw noToken(response) }
        if let granted = answer["scope"].string, !ServiceScope.all(in: granted).contains(scope) { return withheld }
        let seconds: Double = min(max(answer["expires_in"].number ?? 3_600, 0), 86_400)
        return Grant(token: token, expires: start + Int64(seconds * 0.9))
    }

    /// Only the error's code is shown, because its description could repeat the assertion.
    private func noToken(_ response: HTTPClient.Response) -> ServiceError {
        let error = ServiceError(response, now: now())
        if case .unavailable = error.kind { return error }
        let code: String? = response.json["error"].string.flatMap {
            $0.wholeMatch(of: #/[a-z_]{1,40}/#) == nil ? nil : $0
        }
        return ServiceError(
            .unavailable(retryAfterSeconds: nil),
            "The platform did not issue an access token (HTTP \(response.status)\(code.map { ": \($0)" } ?? ""))."
                + (error.isRefusal ? " An administrator should check the client id and the key set URL." : ""))
    }

    static func encoded(_ text: String) -> String {
        let unreserved = CharacterSet(
            charactersIn: "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~")
        return text.addingPercentEncoding(withAllowedCharacters: unreserved) ?? ""
    }
}
