import SQLDatabase
package import Storage

/// The fingerprints that `finishReplay` has stored, by id.
extension ClassStore {
    package func fingerprints(ofAttempts ids: [Int64], in classID: ClassID) throws(StoreError) -> [Int64: String] {
        try fingerprints(from: "attempt_check", key: "attempt", ids, classID)
    }

    package func fingerprints(ofUploads ids: [Int64], in classID: ClassID) throws(StoreError) -> [Int64: String] {
        try fingerprints(from: "upload", key: "id", ids, classID)
    }

    private func fingerprints(from table: String, key: String, _ ids: [Int64], _ classID: ClassID) throws(StoreError)
        -> [Int64: String]
    {
        guard !ids.isEmpty else { return [:] }
        return try progress.read { db in
            let query = """
                SELECT \(key), fingerprint FROM \(table)
                WHERE class = ? AND \(db.dialect.isAmong(key, ids)) AND fingerprint IS NOT NULL
                """
            return try [Int64: String].fetchAll(db, sql: query, arguments: [classID])
        }
    }
}
