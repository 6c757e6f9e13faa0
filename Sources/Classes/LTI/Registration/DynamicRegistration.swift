import Foundation
import SystemIO

/// Registers ShardLab with a platform by LTI Dynamic Registration. It blocks.
package struct DynamicRegistration: Sendable {
    /// Sends a request with a client for the given origins.
    typealias Send = (Set<Origin>, _ url: String, _ headers: [String: String], _ body: Data?) throws -> (Int, JSON)

    private static let platformClaim = "https://purl.imsglobal.org/spec/lti-platform-configuration"
    /// Canvas names one of these as its issuer, whichever host it runs on.
    private static let canvasIssuers: Set<String> = [
        "https://canvas.instructure.com", "https://canvas.beta.instructure.com", "https://canvas.test.instructure.com",
    ]

    private let configurationURL: String
    private let origin: Origin
    private let headers: [String: String]
    private let tool: ToolConfiguration

    /// - Parameter token: Brightspace sends none.
    package init(configurationURL: String, token: String?, urls: ToolURLs) throws(LTIError) {
        guard let origin = Origin(configurationURL), !configurationURL.contains("#") else {
            throw LTIError("The address of the platform's configuration is not a valid HTTPS URL.")
        }
        var headers: [String: String] = ["Accept": "application/json"]
        if let token, !token.isEmpty { headers["Authorization"] = "Bearer \(token)" }
        (self.configurationURL, self.origin, self.headers) = (configurationURL, origin, headers)
        tool = ToolConfiguration(urls)
    }

    package func perform() throws -> LearningPlatform {
        try perform { origins, url, headers, body in
            let response = try HTTPClient(origins: origins).send(to: url, headers: headers, body: body)
            return (response.status, response.json)
        }
    }

    func perform(_ send: Send) throws -> LearningPlatform {
        let configuration: JSON = try Self.accepted(send([origin], configurationURL, headers, nil), "configuration")
        // Everything is checked before the platform is changed.
        var platform: LearningPlatform = try platform(in: configuration)
        let isCanvas: Bool = configuration[Self.platformClaim]["product_family_code"].string == "canvas"
        let request: JSON = tool.registration(
            supportedScopes: configuration["scopes_supported"].elements.compactMap(\.string), isCanvas: isCanvas)
        let sent: (Int, JSON) = try send(
            Set(platform.origins), configuration["registration_endpoint"].string ?? "",
            headers.merging(["Content-Type": "application/json"]) { $1 }, request.data)
        let answer: JSON = try Self.accepted(sent, "registration")
        platform.clientID = answer["client_id"].identifier ?? ""
        platform.deployments = [answer[ToolConfiguration.claim], answer].compactMap { $0["deployment_id"].identifier }
        return try platform.validated()
    }

    /// Reads the platform from its OpenID configuration, with a placeholder as the client ID.
    private func platform(in configuration: JSON) throws(LTIError) -> LearningPlatform {
        let text: (String) -> String = { configuration[$0].string ?? "" }
        let issuer: String = text("issuer")
        guard Origin(issuer) == origin || Self.canvasIssuers.contains(issuer) else {
            throw LTIError("The configuration at \(origin) is for another issuer, \(issuer.quoted).")
        }
        let account: JSON = configuration[Self.platformClaim]["https://canvas.instructure.com/lti/account_name"]
        var platform = LearningPlatform(
            name: account.string.flatMap { $0.isPlainLine(maxBytes: 200) ? $0 : nil } ?? origin.host, issuer: issuer,
            clientID: "-", authURL: text("authorization_endpoint"), tokenURL: text("token_endpoint"),
            jwksURL: text("jwks_uri"), deployments: [],
            serviceOrigins: [])
        guard let endpoint = Origin(text("registration_endpoint")) else {
            throw LTIError(
                "The registration endpoint \(text("registration_endpoint").quoted) is not a valid HTTPS URL.")
        }
        // A hosted Canvas has its registration endpoint, like its services, on the school's own host.
        platform.serviceOrigins = [origin, endpoint].filter { $0 != Origin(issuer) }.map(\.description)
        // Canvas has only a host name here, and accepts its token URL.
        if Origin(text("authorization_server")) != nil { platform.audience = text("authorization_server") }
        guard origin.isLoopback || !platform.origins.contains(where: \.isLoopback) else {
            throw LTIError("The configuration at \(origin) contains a loopback address.")
        }
        return try platform.validated()
    }

    private static func accepted(_ response: (status: Int, json: JSON), _ step: String) throws(LTIError) -> JSON {
        let json: JSON = response.json
        guard !(200..<300).contains(response.status) else {
            guard case .object = json else { throw LTIError("The platform's \(step) response is not a JSON object.") }
            return json
        }
        // The standard's fields, then those of Canvas.
        let reason: JSON? = ["error_description", "error", "errors", "errorMessage", "message"].map { json[$0] }
            .first { $0 != .null }
        let detail: String? = reason.map { $0.string ?? String(decoding: $0.data, as: UTF8.self) }
        throw LTIError(
            "The platform refused the \(step) request with status \(response.status)\(detail.map { ": \($0.quoted)" } ?? "")."
        )
    }
}
