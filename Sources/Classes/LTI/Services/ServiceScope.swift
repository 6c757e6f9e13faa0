import SystemIO

/// A permission that a platform's administrator can grant or withhold.
package enum ServiceScope: String, Sendable, CaseIterable {
    case lineItems = "https://purl.imsglobal.org/spec/lti-ags/scope/lineitem"
    case readLineItems = "https://purl.imsglobal.org/spec/lti-ags/scope/lineitem.readonly"
    case results = "https://purl.imsglobal.org/spec/lti-ags/scope/result.readonly"
    case scores = "https://purl.imsglobal.org/spec/lti-ags/scope/score"
    case members = "https://purl.imsglobal.org/spec/lti-nrps/scope/contextmembership.readonly"

    /// Completes the phrase "permission to".
    var purpose: String {
        switch self {
        case .lineItems, .readLineItems: "list grade columns"
        case .results: "read grades"
        case .scores: "send grades"
        case .members: "read the roster"
        }
    }

    /// Unknown scopes are ignored.
    package static func all(in list: String) -> Set<ServiceScope> {
        Set(list.split(separator: " ").compactMap { ServiceScope(rawValue: String($0)) })
    }
}

/// The services that a launch offers: Assignment and Grade Services, and Names and Role Provisioning Services.
package struct ServiceClaims: Sendable {
    package static let maxURLBytes = 2_000

    /// The grade service's scopes; nil if the launch does not offer that service.
    package let scopes: Set<ServiceScope>?
    package let lineItemsURL: String?
    /// The column of the link that was launched.
    package let lineItemURL: String?
    package let membersURL: String?

    package init(_ launch: Launch) {
        let grades: JSON = launch.claims["https://purl.imsglobal.org/spec/lti-ags/claim/endpoint"]
        let roster: JSON = launch.claims["https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice"]
        let listed: [String] = grades["scope"].elements.compactMap(\.string)
        scopes = grades == .null ? nil : Set(listed.compactMap(ServiceScope.init))
        lineItemsURL = Self.url(grades["lineitems"])
        lineItemURL = Self.url(grades["lineitem"])
        membersURL = Self.url(roster["context_memberships_url"])
    }

    static func url(_ value: JSON) -> String? {
        value.string.flatMap { (1...maxURLBytes).contains($0.utf8.count) ? $0 : nil }
    }
}
