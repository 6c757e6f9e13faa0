import SQLDatabase

/// Personal links, and the sessions that they start. Each returned token is known only to the caller.
extension DataStore {
    package static let sessionSeconds: Int64 = 30 * 24 * 60 * 60
    /// The limit per person. It excludes links from version 0.2.0, which stay until they are revoked.
    package static let maxLinks = 100
    /// The limit per person. Starting another session ends the oldest.
    package static let maxSessions = 100

    /// Returns the token of an additional link. Beyond `maxLinks` it replaces the oldest, preferably one never opened.
    package func addLink(for person: PersonID, clock: Int64) throws(StoreError) -> String {
        try write { db in try Self.addLink(for: person, clock: clock, db) }
    }

    static func addLink(for person: PersonID, clock: Int64, _ db: Database) throws -> String {
        _ = try existingPerson(id: person, db)
        let token = Token.random()
        try insertLink(token, for: person, clock: clock, db)
        return token
    }

    static func insertLink(_ token: String, for person: PersonID, clock: Int64, _ db: Database) throws {
        try db.execute(
            sql: """
                DELETE FROM link WHERE person = :person AND NOT is_legacy AND hash NOT IN (
                    SELECT hash FROM link WHERE person = :person AND NOT is_legacy
                    ORDER BY was_opened DESC, created DESC LIMIT :kept);
                INSERT INTO link (hash, person, created) VALUES (:hash, :person, :clock)
                """,
            arguments: ["person": person, "kept": maxLinks - 1, "hash": Token.hash(token), "clock": clock])
    }

    /// Finds the link's owner, and marks the link as opened. Nil for an invitation, and for a link that has ended.
    package func person(withLink token: String) throws(StoreError) -> Person? {
        let hash = Token.hash(token)
        let found = try read { db -> (person: Person, wasOpened: Bool)? in
            try Row.fetchOne(
                db,
                sql: """
                    SELECT learner.*, was_opened FROM link JOIN learner USING (person)
                    WHERE hash = ? AND NOT is_invitation AND \(Self.isLinkCurrent(db))
                    """,
                arguments: [hash]
            )
            .map { (try Person($0), try $0.decode(forColumn: "was_opened")) }
        }
        if found?.wasOpened == false {
            // Links must also work while the store cannot be written.
            try? write { try $0.execute(sql: "UPDATE link SET was_opened = TRUE WHERE hash = ?", arguments: [hash]) }
        }
        return found?.person
    }

    /// Returns the token for the cookie.
    package func startSession(for person: PersonID, clock: Int64) throws(StoreError) -> String {
        let token = Token.random()
        try write { db in
            _ = try Self.existingPerson(id: person, db)
            try db.execute(
                sql: """
                    DELETE FROM session WHERE person = ?1 AND hash NOT IN (
                        SELECT hash FROM session WHERE person = ?1 AND expires > ?2 ORDER BY created DESC LIMIT ?3)
                    """,
                arguments: [person, clock, Self.maxSessions - 1])
            try db.execute(
                sql: "INSERT INTO session (hash, person, created, expires) VALUES (?, ?, ?, ?)",
                arguments: [Token.hash(token), person, clock, clock + Self.sessionSeconds])
        }
        return token
    }

    /// Nil if the session is unknown, has ended or has expired.
    package func person(withCookie token: String, clock: Int64) throws(StoreError) -> Person? {
        try session(withCookie: token, clock: clock)?.person
    }

    package func endSession(_ token: String) throws(StoreError) {
        try write { try $0.execute(sql: "DELETE FROM session WHERE hash = ?", arguments: [Token.hash(token)]) }
    }

    /// Revokes all of a person's links and ends all of their sessions.
    package func revokeAccess(of person: PersonID) throws(StoreError) {
        try write { db in try Self.revokeAccess(of: person, db) }
    }

    private static func revokeAccess(of person: PersonID, _ db: Database) throws {
        try db.execute(sql: "DELETE FROM link WHERE person = ?", arguments: [person])
        try db.execute(sql: "DELETE FROM session WHERE person = ?", arguments: [person])
    }
}
