package import Foundation
import Hashing
import LabEngine
import SQLDatabase
package import Storage

/// A file that is to be stored as an upload.
package struct NewUpload: Sendable {
    package let name: String
    package let content: Data
    fileprivate let digest: String
    fileprivate let result: UploadResult?

    /// - Parameter refusal: Why the file's content is left out.
    package init(name: String, bytes: [UInt8], refusal: String? = nil) {
        (self.name, content) = (name, Data(bytes))
        result = refusal.map { UploadResult(problem: $0, learner: nil, lab: nil) }
        // The name is included because it may say who handed the file in.
        let hashes = [Array(name.utf8), bytes].flatMap { HashFunction.sha256.hash($0).bytes }
        digest = Data(hashes).base64EncodedString()
    }
}

extension ClassStore {
    /// Oldest first.
    package func uploads(in classID: ClassID, people: [PersonID]? = nil) throws(StoreError) -> [Upload] {
        let rows = try progress.read { db in
            let owners: String = db.dialect.isAmong("person", people)
            let query = "SELECT \(Upload.columns) FROM upload WHERE class = ? AND \(owners) ORDER BY id"
            return try Row.fetchAll(db, sql: query, arguments: [classID])
        }
        // Decoding takes longer than the query, and need not keep inputs from being saved.
        do {
            return try rows.map(Upload.init)
        } catch {
            throw StoreError(any: error, path: progress.name)
        }
    }

    package func upload(_ id: Int64, in classID: ClassID) throws(StoreError) -> Upload? {
        try progress.read { db in
            try Row.fetchOne(
                db, sql: "SELECT \(Upload.columns) FROM upload WHERE class = ? AND id = ?", arguments: [classID, id]
            ).map(Upload.init)
        }
    }

    /// Nil if it has been deleted.
    package func content(of upload: Upload) throws(StoreError) -> Data? {
        try progress.read { db in
            try Data.fetchOne(db, sql: "SELECT content FROM upload WHERE id = ?", arguments: [upload.id])
        }
    }

    /// Stores files and queues their replays. Returns how many of them the class did not have yet.
    package func add(_ files: [NewUpload], to classID: ClassID, clock: Int64) throws(StoreError) -> Int {
        try progress.write { db in
            try Self.queueReplays(in: classID, db) {
                for file in files {
                    let result: String? = try file.result.map { try JSONLine.encode($0) }
                    try db.execute(
                        sql: """
                            INSERT INTO upload (class, file_name, digest, uploaded, is_pending, content, result)
                            VALUES (?, ?, ?, ?, TRUE, ?, ?) ON CONFLICT (class, digest) DO NOTHING
                            """,
                        arguments: [classID, file.name, file.digest, clock, file.content, result])
                }
            }
        }
    }

    /// Stores the result of a replay. `person` is only used if the upload has none yet, and if they are still a member.
    package func finishReplay(of upload: Upload, result: UploadResult, person: PersonID?, fingerprint: String? = nil)
        throws(StoreError)
    {
        try progress.write { db in
            try db.execute(
                sql: """
                    UPDATE upload SET is_pending = FALSE, result = ?, origin = ?, fingerprint = ?, person = COALESCE(
                        person, (SELECT person FROM member WHERE member.class = upload.class AND member.person = ?))
                    WHERE id = ?
                    """,
                arguments: [try JSONLine.encode(result), result.origin, fingerprint, person, upload.id])
            try Self.recordGradeChange(by: upload, db)
        }
    }

    /// Assigns the uploads to a person. The person must be a member of their class.
    package func assign(_ uploads: [Upload], to person: PersonID) throws(StoreError) {
        try progress.write { db in
            for upload in uploads {
                try db.execute(sql: "UPDATE upload SET person = ? WHERE id = ?", arguments: [person, upload.id])
                try Self.recordGradeChange(by: upload, db)
            }
        }
    }

    /// Sets whether an upload counts. With nil, the class's setting decides.
    package func setDecision(_ counts: Bool?, of upload: Upload) throws(StoreError) {
        try progress.write { db in
            try db.execute(sql: "UPDATE upload SET counts = ? WHERE id = ?", arguments: [counts, upload.id])
            try Self.recordGradeChange(by: upload, db)
        }
    }

    package func delete(_ uploads: [Upload]) throws(StoreError) {
        try progress.erase { db in
            for upload in uploads {
                try Self.recordGradeChange(by: upload, db)
                try db.execute(sql: "DELETE FROM upload WHERE id = ?", arguments: [upload.id])
            }
            return []
        }
    }

    private static func recordGradeChange(by upload: Upload, _ db: Database) throws {
        try DataStore.recordGradeChange(inClasses: "SELECT class FROM upload WHERE id = ?", of: upload.id, db)
    }
}
