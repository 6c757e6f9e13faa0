import Foundation
import SQLDatabase
package import Storage

/// The gradebook export of a learning platform, as it was uploaded.
package struct RosterFile: Sendable, Hashable {
    package let name: String
    package let bytes: [UInt8]
    /// In seconds since 1970.
    package let uploaded: Int64

    package init(name: String, bytes: [UInt8], uploaded: Int64) {
        (self.name, self.bytes, self.uploaded) = (name, bytes, uploaded)
    }
}

extension ClassStore {
    package func roster(of classID: ClassID) throws(StoreError) -> RosterFile? {
        try progress.read { db in
            try Row.fetchOne(db, sql: "SELECT * FROM roster WHERE class = ?", arguments: [classID]).map { row in
                RosterFile(
                    name: try row.decode(forColumn: "file_name"),
                    bytes: Array(try row.decode(Data.self, forColumn: "content")),
                    uploaded: try row.decode(forColumn: "uploaded"))
            }
        }
    }

    /// Nil removes the roster.
    package func setRoster(_ file: RosterFile?, of classID: ClassID) throws(StoreError) {
        try progress.write { db in
            try db.execute(sql: "DELETE FROM roster WHERE class = ?", arguments: [classID])
            try db.execute(sql: "UPDATE exported_grade SET replaced = NULL WHERE class = ?", arguments: [classID])
            // A preview has the matches of the old roster.
            try db.execute(sql: "DELETE FROM grade_preview WHERE class = ?", arguments: [classID])
            guard let file else { return }
            try db.execute(
                sql: "INSERT INTO roster (class, file_name, content, uploaded) VALUES (?, ?, ?, ?)",
                arguments: [classID, file.name, Data(file.bytes), file.uploaded])
        }
    }

    /// Also clears the members' roster keys, which are logins or e-mail addresses.
    package func eraseRoster(of classID: ClassID) throws(StoreError) {
        try progress.erase { db in
            try db.execute(sql: "DELETE FROM roster WHERE class = ?", arguments: [classID])
            try db.execute(sql: "UPDATE exported_grade SET replaced = NULL WHERE class = ?", arguments: [classID])
            try db.execute(sql: "UPDATE member SET roster_key = NULL WHERE class = ?", arguments: [classID])
            return []
        }
    }

    /// Links a member to a row of the roster. With nil, they are matched by name.
    package func setRosterKey(_ key: String?, of person: PersonID, in classID: ClassID) throws(StoreError) {
        try progress.write { db in
            try db.execute(
                sql: "UPDATE member SET roster_key = ? WHERE class = ? AND person = ?",
                arguments: [key, classID, person])
        }
    }
}
