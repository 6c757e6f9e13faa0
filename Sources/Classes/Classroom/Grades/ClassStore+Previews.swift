import Foundation
import LabEngine
import SQLDatabase
package import Storage

/// The grade files that were previewed last. Learners keep working, and a download must still be what its preview
/// showed, on any server.
extension ClassStore {
    package static let maxPreviewsPerClass = 8
    package static let previewSeconds: Int64 = 3_600

    /// The key under which a preview is stored.
    package static func previewDigest(of text: String) -> String { String(SHA256Text.of(text).prefix(32)) }

    package func addPreview(_ text: String, grades: [ExportedGrade] = [], of classID: ClassID, clock: Int64) throws {
        let arguments: StatementArguments = [
            "class": classID, "digest": Self.previewDigest(of: text), "content": Data(text.utf8),
            "expires": clock + Self.previewSeconds, "kept": Self.maxPreviewsPerClass - 1,
            "cells": try JSONLine.encode(grades),
        ]
        try progress.write { db in
            try db.execute(
                sql: """
                    DELETE FROM grade_preview WHERE class = :class AND (digest = :digest OR id NOT IN (
                        SELECT id FROM grade_preview WHERE class = :class ORDER BY id DESC LIMIT :kept));
                    INSERT INTO grade_preview (class, digest, expires, content, cells)
                        VALUES (:class, :digest, :expires, :content, :cells)
                    """,
                arguments: arguments)
        }
    }

    /// Nil if the preview has expired, or personal data has been deleted since it was stored.
    package func preview(_ digest: String, of classID: ClassID, clock: Int64) throws(StoreError) -> (
        text: String, grades: [ExportedGrade]
    )? {
        guard digest.utf8.allSatisfy({ $0 > 32 && $0 < 127 }) else { return nil }
        return try progress.read { db in
            try Row.fetchOne(
                db, sql: "SELECT content, cells FROM grade_preview WHERE class = ? AND digest = ? AND expires > ?",
                arguments: [classID, digest, clock]
            ).map { row in
                let text = String(decoding: try row.decode(Data.self, atIndex: 0), as: UTF8.self)
                return (text, try JSONLine.decode([ExportedGrade].self, from: row.decode(String.self, atIndex: 1)))
            }
        }
    }
}
