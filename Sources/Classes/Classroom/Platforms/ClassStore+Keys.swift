import Foundation
package import LTI
import SQLDatabase
import Storage

extension ClassStore {
    private static let newestKeys = "SELECT private_key FROM tool_key ORDER BY created DESC, id"

    /// The key that all servers on this store sign with. It is generated on first use.
    package func signingKey(clock: Int64) throws -> SigningKey { try publishedKeys(clock: clock)[0] }

    /// The signing key, and then the previous one, whose messages may still be in flight.
    package func publishedKeys(clock: Int64) throws -> [SigningKey] {
        var stored: [Data] = try progress.read { try Data.fetchAll($0, sql: Self.newestKeys) }
        if stored.isEmpty {
            let key: SigningKey = try SigningKey.generate()
            stored = try progress.write { db in
                if try Data.fetchOne(db, sql: Self.newestKeys) == nil { try Self.add(key, clock: clock, db) }
                return try Data.fetchAll(db, sql: Self.newestKeys)
            }
        }
        return try stored.map { try SigningKey(der: $0) }
    }

    /// Replaces the signing key. The one before the previous key is deleted.
    package func rotateKey(clock: Int64) throws -> SigningKey {
        let key: SigningKey = try SigningKey.generate()
        try progress.write { db in
            let newest: Int64 = try Int64.fetchOne(db, sql: "SELECT COALESCE(MAX(created), 0) FROM tool_key") ?? 0
            try db.execute(sql: "DELETE FROM tool_key WHERE created < ?", arguments: [newest])
            try Self.add(key, clock: max(clock, newest + 1), db)
        }
        return key
    }

    private static func add(_ key: SigningKey, clock: Int64, _ db: Database) throws {
        try db.execute(
            sql: "INSERT INTO tool_key (id, private_key, created) VALUES (?, ?, ?)",
            arguments: [key.id, key.der, clock])
    }
}
