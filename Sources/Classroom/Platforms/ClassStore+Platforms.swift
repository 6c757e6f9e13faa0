import Foundation
package import LTI
package import Progress
import SQLCore

/// A platform as it is stored.
package struct RegisteredPlatform: Sendable, Hashable {
    package let id: Int64
    package var platform: Platform

    init(_ row: Row) throws {
        let lines: (String) throws -> [String] = {
            try row.decode(String.self, forColumn: $0).split(separator: "\n").map(String.init)
        }
        id = try row.decode(forColumn: "id")
        platform = Platform(
            name: try row.decode(forColumn: "name"), issuer: try row.decode(forColumn: "issuer"),
            clientID: try row.decode(forColumn: "client_id"), authURL: try row.decode(forColumn: "auth_url"),
            tokenURL: try row.decode(forColumn: "token_url"), jwksURL: try row.decode(forColumn: "jwks_url"),
            deployments: try lines("deployments"), serviceOrigins: try lines("service_origins"))
    }
}

extension ClassStore {
    /// Oldest first.
    package func platforms() throws(ProgressError) -> [RegisteredPlatform] {
        try progress.read { db in
            try Row.fetchAll(db, sql: "SELECT * FROM platform ORDER BY id").map(RegisteredPlatform.init)
        }
    }

    /// The platform whose course the class is; nil if it was created here.
    package func platform(of classID: Int64) throws(ProgressError) -> RegisteredPlatform? {
        try progress.read { db in
            let query = "SELECT platform.* FROM platform JOIN platform_context ON platform = id WHERE class = ?"
            return try Row.fetchOne(db, sql: query, arguments: [classID]).map(RegisteredPlatform.init)
        }
    }

    /// Adds a platform, or replaces the settings of the one with the same issuer and client id.
    @discardableResult
    package func register(_ platform: Platform, clock: Int64) throws(ProgressError) -> RegisteredPlatform {
        try progress.write { db in
            let rows: [Row] = try Row.fetchAll(
                db,
                sql: """
                    INSERT INTO platform
                        (name, issuer, client_id, auth_url, token_url, jwks_url, deployments, service_origins, created)
                    VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
                    ON CONFLICT (issuer, client_id) DO UPDATE SET name = excluded.name, auth_url = excluded.auth_url,
                        token_url = excluded.token_url, jwks_url = excluded.jwks_url,
                        deployments = excluded.deployments, service_origins = excluded.service_origins
                    RETURNING *
                    """,
                arguments: [
                    platform.name, platform.issuer, platform.clientID, platform.authURL, platform.tokenURL,
                    platform.jwksURL, platform.deployments.joined(separator: "\n"),
                    platform.serviceOrigins.joined(separator: "\n"), clock,
                ])
            return try RegisteredPlatform(rows[0])
        }
    }

    /// The key that all servers on this store sign with. It is generated on first use.
    package func signingKey(clock: Int64) throws -> SigningKey {
        let query = "SELECT private_key FROM tool_key ORDER BY created DESC, id LIMIT 1"
        if let der = try progress.read({ try Data.fetchOne($0, sql: query) }) { return try SigningKey(der: der) }
        let key: SigningKey = try SigningKey.generate()
        let stored: Data = try progress.write { db in
            if let der = try Data.fetchOne(db, sql: query) { return der }
            try db.execute(
                sql: "INSERT INTO tool_key (id, private_key, created) VALUES (?, ?, ?)",
                arguments: [key.id, key.der, clock])
            return key.der
        }
        return try SigningKey(der: stored)
    }
}
