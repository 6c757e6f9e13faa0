import GRDB

/// Personal links, and the sessions that they start. Each returned token is known only to the caller.
extension ProgressStore {
    package static let sessionSeconds: Int64 = 30 * 24 * 60 * 60

    /// Returns the token of an additional link.
    package func addLink(for person: Int64, clock: Int64) throws(ProgressError) -> String {
        let token = Token.random()
        try write { db in
            try db.execute(
                sql: "INSERT INTO link (hash, person, created) VALUES (?, ?, ?)",
                arguments: [Token.hash(token), person, clock])
        }
        return token
    }

    package func person(withLink token: String) throws(ProgressError) -> Person? {
        try read { db in
            try Row.fetchOne(
                db, sql: "SELECT learner.* FROM link JOIN learner USING (person) WHERE hash = ?",
                arguments: [Token.hash(token)]
            ).map(Person.init)
        }
    }

    /// Returns the token for the cookie.
    package func startSession(for person: Int64, clock: Int64) throws(ProgressError) -> String {
        let token = Token.random()
        try write { db in
            try db.execute(sql: "DELETE FROM session WHERE person = ? AND expires <= ?", arguments: [person, clock])
            try db.execute(
                sql: "INSERT INTO session (hash, person, created, expires) VALUES (?, ?, ?, ?)",
                arguments: [Token.hash(token), person, clock, clock + Self.sessionSeconds])
        }
        return token
    }

    /// Nil if the session is unknown, has ended or has expired.
    package func person(withCookie token: String, clock: Int64) throws(ProgressError) -> Person? {
        try session(withCookie: token, clock: clock)?.person
    }

    /// A link that served as the cookie still works as a link.
    package func endSession(_ token: String) throws(ProgressError) {
        try write { db in
            try db.execute(sql: "DELETE FROM session WHERE hash = ?", arguments: [Token.hash(token)])
            try db.execute(sql: "UPDATE link SET is_cookie = 0 WHERE hash = ?", arguments: [Token.hash(token)])
        }
    }

    /// Revokes all of a person's links and ends all of their sessions.
    package func revokeAccess(of person: Int64) throws(ProgressError) {
        try write { db in
            try db.execute(sql: "DELETE FROM link WHERE person = ?", arguments: [person])
            try db.execute(sql: "DELETE FROM session WHERE person = ?", arguments: [person])
        }
    }
}
