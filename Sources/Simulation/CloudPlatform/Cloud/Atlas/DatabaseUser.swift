import BSON

/// A user of the database, authenticated by password (SCRAM).
package struct DatabaseUser: Sendable, Hashable {
    package struct Role: Sendable, Hashable {
        package let role: String
        package let database: String

        var document: BSONDocument { ["role": .string(role), "db": .string(database)] }
    }

    package let username: String
    package let password: String
    package let roles: [Role]

    static let anyDatabaseRoles = [
        "atlasAdmin", "readWriteAnyDatabase", "readAnyDatabase", "dbAdminAnyDatabase", "clusterMonitor", "backup",
    ]
    static let databaseRoles = ["readWrite", "read", "dbAdmin"]

    /// Whether the user may insert and create collections in this database.
    func mayWrite(_ database: String) -> Bool {
        roles.contains { role in
            (role.database == "admin" && (role.role == "atlasAdmin" || role.role == "readWriteAnyDatabase"))
                || (role.database == database && role.role == "readWrite")
        }
    }

    /// Whether the user may shard collections. Unlike Atlas, version 1 of the load test accepts `readWriteAnyDatabase`.
    func mayShard(loadTestVersion: Int) -> Bool {
        let sufficient = ["atlasAdmin", "enableSharding"] + (loadTestVersion == 1 ? ["readWriteAnyDatabase"] : [])
        return roles.contains { $0.database == "admin" && sufficient.contains($0.role) }
    }

    var document: BSONDocument {
        [
            "username": .string(username), "databaseName": "admin",
            "roles": .array(roles.map { .document($0.document) }),
        ]
    }
}
