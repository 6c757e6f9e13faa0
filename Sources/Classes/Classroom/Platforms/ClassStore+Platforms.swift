package import LTI
import SQLDatabase
package import Storage

/// A platform as it is stored.
package struct RegisteredPlatform: Sendable, Hashable {
    package let id: Int64
    package var platform: LearningPlatform
    /// Signs with a secret that all servers share.
    package let tickets: TicketSigner

    init(_ row: Row) throws {
        let lines: (String) throws -> [String] = {
            try row.decode(String.self, forColumn: $0).split(separator: "\n").map(String.init)
        }
        id = try row.decode(forColumn: "id")
        platform = LearningPlatform(
            name: try row.decode(forColumn: "name"), issuer: try row.decode(forColumn: "issuer"),
            clientID: try row.decode(forColumn: "client_id"), authURL: try row.decode(forColumn: "auth_url"),
            tokenURL: try row.decode(forColumn: "token_url"), jwksURL: try row.decode(forColumn: "jwks_url"),
            deployments: try lines("deployments"), serviceOrigins: try lines("service_origins"))
        platform.audience = try row.decode(forColumn: "audience")
        tickets = TicketSigner(secret: try row.decode(forColumn: "secret"))
    }
}

extension ClassStore {
    /// Oldest first.
    package func platforms() throws(StoreError) -> [RegisteredPlatform] {
        try progress.read { db in
            try Row.fetchAll(db, sql: "SELECT * FROM platform ORDER BY id").map(RegisteredPlatform.init)
        }
    }

    /// The platform that the class came from; nil if the class was created locally.
    package func platform(of classID: ClassID) throws(StoreError) -> RegisteredPlatform? {
        try progress.read { db in
            let query = "SELECT platform.* FROM platform JOIN platform_context ON platform = id WHERE class = ?"
            return try Row.fetchOne(db, sql: query, arguments: [classID]).map(RegisteredPlatform.init)
        }
    }

    package func platform(id: Int64) throws(StoreError) -> RegisteredPlatform? {
        try progress.read { db in try Self.platform(id: id, db) }
    }

    /// The number of classes that came from each platform, by its id.
    package func platformClassCounts() throws(StoreError) -> [Int64: Int] {
        try progress.read { db in
            try [Int64: Int].fetchAll(db, sql: "SELECT platform, COUNT(*) FROM platform_context GROUP BY platform")
        }
    }

    /// - Throws: `StoreError.rejected` if a setting is not valid, or the issuer and client id are registered
    ///   already.
    @discardableResult
    package func register(_ platform: LearningPlatform, clock: Int64) throws(StoreError) -> RegisteredPlatform {
        let platform: LearningPlatform = try Self.validated(platform)
        return try progress.write { db in
            let key: StatementArguments = [platform.issuer, platform.clientID]
            let existing = "SELECT id FROM platform WHERE issuer = ? AND client_id = ?"
            if let id = try Int64.fetchOne(db, sql: existing, arguments: key) {
                throw StoreError.rejected("This issuer and client ID are already registered as platform \(id).")
            }
            let rows: [Row] = try Row.fetchAll(
                db,
                sql: """
                    INSERT INTO platform (name, issuer, client_id, auth_url, token_url, jwks_url, deployments,
                        service_origins, audience, secret, created)
                    VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) RETURNING *
                    """,
                arguments: [
                    platform.name, platform.issuer, platform.clientID, platform.authURL, platform.tokenURL,
                    platform.jwksURL, platform.deployments.joined(separator: "\n"),
                    platform.serviceOrigins.joined(separator: "\n"), platform.audience, Token.random() + Token.random(),
                    clock,
                ])
            return try RegisteredPlatform(rows[0])
        }
    }

    /// Stores the result of a dynamic registration. A platform may repeat it, as Moodle's Update button does, but only
    /// from its registered addresses: anybody with a registration link could claim its issuer and client id.
    package func registerOrUpdate(_ platform: LearningPlatform, clock: Int64) throws(StoreError)
        -> RegisteredPlatform
    {
        let identity: (LearningPlatform) -> [String] = {
            [$0.issuer, $0.clientID, $0.authURL, $0.tokenURL, $0.jwksURL]
        }
        guard let stored = try platforms().first(where: { identity($0.platform) == identity(platform) }),
            Set(platform.origins).isSubset(of: stored.platform.origins)
        else { return try register(platform, clock: clock) }
        return try changePlatform(stored.id) { $0.deployments += platform.deployments }
    }

    /// Changes any setting except the issuer and the client id, which people's identities depend on.
    @discardableResult
    package func changePlatform(
        _ id: Int64, _ change: (inout LearningPlatform) -> Void
    ) throws(StoreError) -> RegisteredPlatform {
        try progress.write { db in
            guard var stored = try Self.platform(id: id, db) else { throw Self.unknownPlatform(id) }
            change(&stored.platform)
            let platform: LearningPlatform = try Self.validated(stored.platform)
            let rows: [Row] = try Row.fetchAll(
                db,
                sql: """
                    UPDATE platform SET name = ?, auth_url = ?, token_url = ?, jwks_url = ?, deployments = ?,
                        service_origins = ?, audience = ?
                    WHERE id = ? RETURNING *
                    """,
                arguments: [
                    platform.name, platform.authURL, platform.tokenURL, platform.jwksURL,
                    platform.deployments.joined(separator: "\n"), platform.serviceOrigins.joined(separator: "\n"),
                    platform.audience, id,
                ])
            return try RegisteredPlatform(rows[0])
        }
    }

    /// Its classes and people stay, but are no longer linked to it.
    @discardableResult
    package func removePlatform(_ id: Int64) throws(StoreError) -> RegisteredPlatform {
        try progress.write { db in
            guard let stored = try Self.platform(id: id, db) else { throw Self.unknownPlatform(id) }
            try db.execute(
                sql: """
                    DELETE FROM platform_member WHERE class IN (SELECT class FROM platform_context WHERE platform = :id);
                    DELETE FROM platform WHERE id = :id
                    """,
                arguments: ["id": id])
            return stored
        }
    }

    package static func unknownPlatform(_ id: Int64) -> StoreError { .rejected("There is no platform \(id).") }

    private static func platform(id: Int64, _ db: Database) throws -> RegisteredPlatform? {
        try Row.fetchOne(db, sql: "SELECT * FROM platform WHERE id = ?", arguments: [id]).map(RegisteredPlatform.init)
    }

    private static func validated(_ platform: LearningPlatform) throws(StoreError) -> LearningPlatform {
        do {
            return try platform.validated()
        } catch {
            throw .rejected(error.description)
        }
    }
}
