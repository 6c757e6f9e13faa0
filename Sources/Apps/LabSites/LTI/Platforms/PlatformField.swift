import Foundation
import LTI
import LabServer
import LabViews

/// The inputs for a platform's settings. The raw value is the name of the form field.
enum PlatformField: String, CaseIterable {
    case name, issuer, audience, deployments
    case clientID = "client-id"
    case authURL = "auth-url"
    case tokenURL = "token-url"
    case jwksURL = "jwks-url"
    case serviceOrigins = "service-origins"

    /// In the order of the form.
    static let newPlatformFields: [PlatformField] = [.issuer, .clientID] + changeable
    static let changeable: [PlatformField] = [
        .name, .authURL, .tokenURL, .jwksURL, .deployments, .serviceOrigins, .audience,
    ]

    var label: String {
        switch self {
        case .name: "Name"
        case .issuer: "Issuer"
        case .clientID: "Client ID"
        case .authURL: "Authentication URL"
        case .tokenURL: "Token URL"
        case .jwksURL: "Key set URL"
        case .deployments: "Deployment IDs"
        case .serviceOrigins: "Service origins"
        case .audience: "Token audience"
        }
    }

    /// Only optional fields have a hint.
    private var hint: String? {
        switch self {
        case .deployments: "One per line, or \(LearningPlatform.allDeployments) for all. You can add them later."
        case .serviceOrigins: "For a hosted Canvas, your own site's address."
        case .audience: "Only for Brightspace."
        default: nil
        }
    }

    func value(in platform: LearningPlatform) -> String {
        switch self {
        case .name: platform.name
        case .issuer: platform.issuer
        case .clientID: platform.clientID
        case .authURL: platform.authURL
        case .tokenURL: platform.tokenURL
        case .jwksURL: platform.jwksURL
        case .deployments: platform.deployments.joined(separator: "\n")
        case .serviceOrigins: platform.serviceOrigins.joined(separator: "\n")
        case .audience: platform.audience ?? ""
        }
    }

    /// Trims the value, because pasted values often have spaces around them.
    func read(from fields: FormFields, into platform: inout LearningPlatform) {
        let lines: [String] = (fields[rawValue] ?? "").split(whereSeparator: \.isNewline)
            .map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
        let text: String = lines.joined(separator: "\n")
        switch self {
        case .name: platform.name = text
        case .issuer: platform.issuer = text
        case .clientID: platform.clientID = text
        case .authURL: platform.authURL = text
        case .tokenURL: platform.tokenURL = text
        case .jwksURL: platform.jwksURL = text
        case .deployments: platform.deployments = lines
        case .serviceOrigins: platform.serviceOrigins = lines
        case .audience: platform.audience = text.isEmpty ? nil : text
        }
    }

    func input(_ value: String) -> Markup {
        let control: Markup =
            self == .deployments || self == .serviceOrigins
            ? "<textarea name=\"\(rawValue)\" rows=\"2\" spellcheck=\"false\">\(value)</textarea>"
            : "<input name=\"\(rawValue)\" value=\"\(value)\" autocomplete=\"off\"\(if: hint == nil, " required")>"
        let note: Markup? = hint.map { "<span class=\"dim\">\($0)</span>" }
        return "<label class=\"field\"><span>\(label)</span>\(control)\(note)</label>"
    }
}
