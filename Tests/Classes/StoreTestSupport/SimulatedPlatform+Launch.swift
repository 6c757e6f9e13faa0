import Foundation
package import LTI
import Synchronization
package import SystemIO

extension SimulatedPlatform {
    package static func roles(_ role: String) -> JSON {
        [.string("http://purl.imsglobal.org/vocab/lis/v2/membership#\(role)")]
    }

    /// A launch from the platform's only course. The person is named after their subject.
    ///
    /// - Parameter item: The number of the link's line item.
    package func launch(_ subject: String, as role: String, item: Int?, custom: JSON = .null) -> Launch {
        let core = "https://purl.imsglobal.org/spec/lti"
        let scopes: [JSON] = state.withLock { $0.scopes }.map { .string($0.rawValue) }
        let endpoint: JSON = [
            "scope": .array(scopes), "lineitems": .string("\(origin)/items\(query)"),
            "lineitem": item.map { .string(lineItem($0)) } ?? .null,
        ]
        return Launch(verified: [
            "sub": .string(subject), "name": .string(subject.capitalized), "nonce": .string(UUID().uuidString),
            "\(core)/claim/message_type": "LtiResourceLinkRequest", "\(core)/claim/deployment_id": "1",
            "\(core)/claim/roles": Self.roles(role), "\(core)/claim/custom": custom,
            "\(core)/claim/tool_platform": ["product_family_code": .string("\(product)")],
            "\(core)/claim/context": ["id": "course", "title": .string(origin)],
            "\(core)-ags/claim/endpoint": endpoint,
            "\(core)-nrps/claim/namesroleservice": ["context_memberships_url": "\(origin)/members\(query)"],
        ])
    }
}
