package import SystemIO

/// A platform's request to choose content, and the response to it.
package struct DeepLinkRequest: Sendable {
    private static let claimPrefix = "https://purl.imsglobal.org/spec/lti-dl/claim/"
    private static let responseSeconds: Int64 = 10 * 60
    /// Platforms reject a token whose issue time is ahead of their clock.
    private static let backdatingSeconds: Int64 = 60

    /// Where the browser posts the response.
    package let returnURL: String
    package let returnOrigin: Origin
    private let deployment: String
    private let settings: JSON

    package init(_ launch: Launch) throws(LTIError) {
        try self.init([
            "deployment": .string(launch.deployment), "settings": launch.claims[Self.claim("deep_linking_settings")],
        ])
    }

    /// Restores a request from its `json`.
    package init(_ json: JSON) throws(LTIError) {
        (deployment, settings) = (json["deployment"].string ?? "", json["settings"])
        returnURL = settings["deep_link_return_url"].string ?? ""
        guard let origin = Origin(returnURL) else {
            throw LTIError("The deep linking return address is not a valid HTTPS URL.")
        }
        returnOrigin = origin
        guard settings["accept_types"].elements.contains(DeepLink.type) else {
            throw LTIError("The platform does not accept LTI links here. Add the lab as an assignment or an activity.")
        }
    }

    package var json: JSON { ["deployment": .string(deployment), "settings": settings] }

    package var acceptsMultiple: Bool { flag("accept_multiple") ?? false }

    /// Whether the platform may create a gradebook column for a link.
    package var acceptsLineItem: Bool { flag("accept_lineitem") ?? true }

    /// The claims to sign. A response without links cancels the request.
    package func response(with links: [DeepLink], to platform: LearningPlatform, nonce: String, clock: Int64) -> JSON {
        let core = "https://purl.imsglobal.org/spec/lti/claim/"
        let acceptsWindow: Bool = settings["accept_presentation_document_targets"].elements.contains("window")
        let items: [JSON] = links.map { $0.item(hasLineItem: acceptsLineItem, opensWindow: acceptsWindow) }
        return [
            "iss": .string(platform.clientID), "aud": .string(platform.issuer), "nonce": .string(nonce),
            "iat": .number(Double(clock - Self.backdatingSeconds)),
            "exp": .number(Double(clock + Self.responseSeconds)),
            core + "message_type": "LtiDeepLinkingResponse", core + "version": "1.3.0",
            core + "deployment_id": .string(deployment), Self.claim("content_items"): .array(items),
            Self.claim("data"): settings["data"],
        ]
    }

    private static func claim(_ name: String) -> String { claimPrefix + name }

    /// Also accepts strings, which the specification's predecessor used instead of booleans.
    private func flag(_ name: String) -> Bool? {
        switch settings[name] {
        case .bool(let flag): flag
        case .string(let text): Bool(text)
        default: nil
        }
    }
}
