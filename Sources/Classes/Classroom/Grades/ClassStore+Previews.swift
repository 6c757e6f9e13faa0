import Foundation
import LabEngine
import SQLDatabase
package import Storage

/// The grade files that were previewed last. Learners keep working, and a download must still be what its preview
/// showed, on any server.
extension ClassStore {
    package static let maxPreviewsPerClass = 8
    package static let previewSeconds: Int64 = 3_600

    /// Identifies a file.
    package static func previewDigest(of text: String) -> String { String(SHA256Text.of(text).prefix(32)) }

    package func addPreview(_ text: String, of classID: ClassID, clock: Int64) throws(ProgressError) {
        let arguments: StatementArguments = [
            "class": classID, "digest": Self.previewDigest(of: text), "content": Data(text.utf8),
            "expires": clock + Self.previewSeconds, "kept": Self.maxPreviewsPerClass - 1,
        ]
        try progress.write { db in
            try db.execute(
                sql: """
                    DELETE FROM grade_preview WHERE class = :class AND (digest = :digest OR id NOT IN (
                        SELECT id FROM grade_preview WHERE class = :class ORDER BY id DESC LIMIT :kept));
                    INSERT INTO grade_preview (class, digest, expires, content) VALUES (:class, :digest, :expires, :content)
                    """,
                arguments: arguments)
        }
    }

    /// Nil if it has expired, or somebody has been deleted since.
    package func preview(_ digest: String, of classID: ClassID, clock: Int64) throws(ProgressError) -> String? {
        guard digest.utf8.allSatisfy({ $0 > 32 && $0 < 127 }) else { return nil }
        return try progress.read { db in
            try Data.fetchOne(
                db, sql: "SELECT content FROM grade_preview WHERE class = ? AND digest = ? AND expires > ?",
                arguments: [classID, digest, clock]
            ).map { String(decoding: $0, as: UTF8.self) }
        }
    }
}
