import Foundation
import GRDB

/// Personal links, by which learners who join over a network come back to their work.
extension ProgressStore {
    /// Adds a learner; returns the secret part of the learner's link, or nil if the name is taken or reserved.
    package func join(_ name: String, clock: Int64) throws(ProgressError) -> String? {
        guard !LearnerName.isReserved(name) else { return nil }
        let token = Self.newToken()
        return try write { db in
            let key = LearnerName.key(name)
            let names = try String.fetchAll(db, sql: "SELECT id FROM learner")
            guard !names.contains(where: { LearnerName.key($0) == key }) else { return nil }
            try db.execute(sql: "INSERT INTO learner (id, since) VALUES (?, ?)", arguments: [name, clock])
            try db.execute(sql: "INSERT INTO link (learner, token) VALUES (?, ?)", arguments: [name, token])
            return token
        }
    }

    /// The secret part of a learner's link, which is made if there is none yet.
    package func token(of learner: String, clock: Int64) throws(ProgressError) -> String {
        let new = Self.newToken()
        return try write { db in
            try db.execute(sql: "INSERT OR IGNORE INTO learner (id, since) VALUES (?, ?)", arguments: [learner, clock])
            try db.execute(sql: "INSERT OR IGNORE INTO link (learner, token) VALUES (?, ?)", arguments: [learner, new])
            return try String.fetchOne(db, sql: "SELECT token FROM link WHERE learner = ?", arguments: [learner]) ?? new
        }
    }

    /// The learner whose link has this token; nil if the token is not valid.
    package func learner(withToken token: String) throws(ProgressError) -> String? {
        try read { db in
            try String.fetchOne(db, sql: "SELECT learner FROM link WHERE token = ?", arguments: [token])
        }
    }

    /// 128 random bits, for use in addresses.
    private static func newToken() -> String {
        var generator = SystemRandomNumberGenerator()
        let bytes = (0..<16).map { _ in UInt8.random(in: .min ... .max, using: &generator) }
        return Data(bytes).base64EncodedString().replacing("+", with: "-").replacing("/", with: "_")
            .replacing("=", with: "")
    }
}
