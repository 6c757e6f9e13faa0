import Hashing
import SQLDatabase

/// The session that a browser's cookie identifies.
package struct BrowserSession: Sendable, Hashable {
    package let person: Person
    /// In seconds since 1970.
    package let expires: Int64
    /// The token of the personal link that this browser can show.
    package let link: String?
}

extension DataStore {
    /// Nil if the session is unknown, has ended or has expired.
    package func session(withCookie token: String, clock: Int64) throws(StoreError) -> BrowserSession? {
        let hash = Token.hash(token)
        return try read { db in
            let query = """
                SELECT learner.*, expires, link_key FROM session JOIN learner USING (person)
                WHERE hash = ? AND expires > ?
                """
            guard let row = try Row.fetchOne(db, sql: query, arguments: [hash, clock]) else { return nil }
            let key = try row.decode(String?.self, forColumn: "link_key")
            return BrowserSession(
                person: try Person(row), expires: try row.decode(forColumn: "expires"),
                link: key.map { Self.link(ofSession: token, key: $0) })
        }
    }

    /// Gives a session that has not expired its full lifetime again.
    package func renewSession(_ token: String, clock: Int64) throws(StoreError) {
        try write { db in
            try db.execute(
                sql: "UPDATE session SET expires = ? WHERE hash = ? AND expires > ?",
                arguments: [clock + Self.sessionSeconds, Token.hash(token), clock])
        }
    }

    /// Adds a personal link that this session can show again, unless it has one. The link outlasts the session.
    package func addLink(toSession token: String, clock: Int64) throws(StoreError) {
        let key = Token.random()
        try write { db in
            let person = try PersonID.fetchOne(
                db, sql: "UPDATE session SET link_key = ? WHERE hash = ? AND link_key IS NULL RETURNING person",
                arguments: [key, Token.hash(token)])
            guard let person else { return }
            try Self.insertLink(Self.link(ofSession: token, key: key), for: person, clock: clock, db)
        }
    }

    /// Starts a session that can show a new personal link, and returns the token for the cookie.
    package func startSessionWithLink(for person: PersonID) throws(StoreError) -> String {
        let clock = WallTime.now()
        let token = try startSession(for: person, clock: clock)
        try addLink(toSession: token, clock: clock)
        return token
    }

    /// Signs a person out of all browsers. Their links still work.
    package func endSessions(of person: PersonID) throws(StoreError) {
        try write { try $0.execute(sql: "DELETE FROM session WHERE person = ?", arguments: [person]) }
    }

    /// Derives the link from the cookie and the stored key, so that neither a backup nor an old cookie reveals it.
    private static func link(ofSession token: String, key: String) -> String {
        let code = Array(token.utf8).withUnsafeBytes {
            MessageAuthentication(.sha256, key: Array(key.utf8)).code(of: $0)
        }
        return Token.text(of: Array(code.bytes.prefix(Token.byteCount)))
    }
}
