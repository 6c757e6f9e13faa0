import BSON

/// A user of admin.system.users.
struct UserAccount: Sendable {
    let name: AccountName
    let id: BSONBinary
    var credentials: [(mechanism: ScramMechanism, credential: ScramCredential)]
    var roles: [AccountName]
    var customData: BSONDocument?

    func credential(_ mechanism: ScramMechanism) -> ScramCredential? {
        credentials.first { $0.mechanism == mechanism }?.credential
    }

    /// The document in usersInfo's reply.
    func shown(credentials withCredentials: Bool) -> BSONDocument {
        var document: BSONDocument = [
            "_id": .string("\(name.database).\(name.name)"), "userId": .binary(id), "user": .string(name.name),
            "db": .string(name.database),
        ]
        if withCredentials {
            let stored = BSONDocument(credentials.map { ($0.mechanism.rawValue, .document($0.credential.document)) })
            document.append("credentials", .document(stored))
        }
        if let customData { document.append("customData", .document(customData)) }
        document.append("roles", .array(roles.map { .document($0.roleDocument) }))
        document.append("mechanisms", .array(credentials.map { .string($0.mechanism.rawValue) }))
        return document
    }
}

/// A user-defined role.
struct RoleDefinition: Sendable {
    let name: AccountName
    var privileges: [Privilege]
    var roles: [AccountName]
}

/// A cluster's users and roles, which the config servers store for all routers.
struct UserDirectory: Sendable {
    /// Ordered by database and name.
    private(set) var users: [UserAccount] = []
    private(set) var roles: [RoleDefinition] = []

    func user(_ name: AccountName) -> UserAccount? { users.first { $0.name == name } }
    func role(_ name: AccountName) -> RoleDefinition? { roles.first { $0.name == name } }

    mutating func put(_ user: UserAccount) {
        users.removeAll { $0.name == user.name }
        users.append(user)
        users.sort { $0.name < $1.name }
    }

    mutating func put(_ role: RoleDefinition) {
        roles.removeAll { $0.name == role.name }
        roles.append(role)
        roles.sort { $0.name < $1.name }
    }

    mutating func removeUsers(where isGone: (UserAccount) -> Bool) { users.removeAll(where: isGone) }

    /// Removes roles, also from the users and roles that have them.
    mutating func removeRoles(where isGone: (AccountName) -> Bool) {
        roles.removeAll { isGone($0.name) }
        for index in users.indices { users[index].roles.removeAll(where: isGone) }
        for index in roles.indices { roles[index].roles.removeAll(where: isGone) }
    }

    func exists(role: AccountName) -> Bool { BuiltInRoles.privileges(of: role) != nil || self.role(role) != nil }

    /// The given roles and all that they inherit.
    func closure(of given: [AccountName]) -> [AccountName] {
        var all: [AccountName] = []
        var open = given
        while let next = open.popLast() {
            guard !all.contains(next) else { continue }
            all.append(next)
            open += role(next)?.roles ?? []
        }
        return all.sorted()
    }

    /// The privileges of the given roles and all that they inherit.
    func privileges(of given: [AccountName]) -> [Privilege] {
        closure(of: given).flatMap { BuiltInRoles.privileges(of: $0) ?? role($0)?.privileges ?? [] }
    }
}
