package import SystemIO

/// How ShardLab describes itself to a platform.
package struct ToolConfiguration: Sendable {
    static let claim = "https://purl.imsglobal.org/spec/lti-tool-configuration"

    private static let name: JSON = "ShardLab"
    private static let summary: JSON = "Hands-on labs on sharding and elastic scaling"
    private static let scopes: [String] = [
        "lti-ags/scope/lineitem", "lti-ags/scope/lineitem.readonly", "lti-ags/scope/result.readonly",
        "lti-ags/scope/score", "lti-nrps/scope/contextmembership.readonly",
    ].map { "https://purl.imsglobal.org/spec/\($0)" }
    /// Where Canvas offers to pick labs: for an assignment, for a module item, and for several assignments at once.
    private static let canvasPlacements: [String] = [
        "assignment_selection", "link_selection", "module_index_menu_modal",
    ]
    /// Canvas's default would withhold names.
    private static let canvasPrivacy: JSON = "name_only"

    private static let customParameters: JSON = [
        PlatformDate.parameter: PlatformDate.variable, PlatformDate.userParameter: PlatformDate.userVariable,
        Launch.historyParameter: "$Context.id.history",
    ]

    private let urls: ToolURLs

    package init(_ urls: ToolURLs) {
        self.urls = urls
    }

    /// For a developer key in Canvas, with the method "Paste JSON".
    package var canvas: JSON {
        let placements: [JSON] = Self.canvasPlacements.map {
            [
                "placement": .string($0), "message_type": .string(Launch.Message.deepLinking.rawValue),
                "target_link_uri": .string(urls.deepLinking), "selection_width": .number(800),
                "selection_height": .number(640),
            ]
        }
        let settings: JSON = ["text": Self.name, "placements": .array(placements)]
        let canvas: JSON = [
            "platform": "canvas.instructure.com", "domain": .string(urls.domain), "tool_id": "shardlab",
            "privacy_level": Self.canvasPrivacy, "settings": settings,
        ]
        return [
            "title": Self.name, "description": Self.summary, "oidc_initiation_url": .string(urls.login),
            "target_link_uri": .string(urls.launch), "public_jwk_url": .string(urls.jwks),
            "scopes": .array(Self.scopes.map(JSON.string)), "extensions": [canvas],
            "custom_fields": Self.customParameters,
        ]
    }

    /// The body of a dynamic registration.
    func registration(supportedScopes: [String], isCanvas: Bool) -> JSON {
        let scopes: [String] = Self.scopes.filter { supportedScopes.isEmpty || supportedScopes.contains($0) }
        let deepLinking: JSON = [
            "type": .string(Launch.Message.deepLinking.rawValue), "target_link_uri": .string(urls.deepLinking),
            "label": Self.name, "placements": isCanvas ? .array(Self.canvasPlacements.map(JSON.string)) : .null,
        ]
        let tool: JSON = [
            "domain": .string(urls.domain), "target_link_uri": .string(urls.launch), "description": Self.summary,
            "claims": ["iss", "sub", "name", "given_name", "family_name"], "messages": [deepLinking],
            "custom_parameters": Self.customParameters,
            "https://canvas.instructure.com/lti/privacy_level": isCanvas ? Self.canvasPrivacy : .null,
        ]
        return [
            "application_type": "web", "client_name": Self.name, "response_types": ["id_token"],
            "grant_types": ["client_credentials", "implicit"], "token_endpoint_auth_method": "private_key_jwt",
            "initiate_login_uri": .string(urls.login), "redirect_uris": [.string(urls.launch)],
            "jwks_uri": .string(urls.jwks), "scope": .string(scopes.joined(separator: " ")), Self.claim: tool,
        ]
    }
}
