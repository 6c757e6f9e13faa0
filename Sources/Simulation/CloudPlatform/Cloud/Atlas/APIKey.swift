import BSON

/// An Admin API key. It manages a project but cannot read its data.
package struct APIKey: Sendable, Hashable {
    package let id: String
    package let publicKey: String
    package let privateKey: String
    package let description: String
    package let roles: [String]

    static let knownRoles = [
        "GROUP_OWNER", "GROUP_CLUSTER_MANAGER", "GROUP_DATA_ACCESS_ADMIN", "GROUP_DATA_ACCESS_READ_WRITE",
        "GROUP_DATA_ACCESS_READ_ONLY", "GROUP_READ_ONLY",
    ]

    var mayChangeClusters: Bool {
        roles.contains("GROUP_OWNER") || roles.contains("GROUP_CLUSTER_MANAGER")
    }

    /// Masks the private key unless `whole` is true. Atlas shows it in full only at creation.
    func document(showing whole: Bool) -> BSONDocument {
        [
            "id": .string(id), "publicKey": .string(publicKey),
            "privateKey": .string(whole ? privateKey : "********-****-****-" + privateKey.suffix(12)),
            "description": .string(description), "roles": .array(roles.map { .string($0) }),
        ]
    }
}
