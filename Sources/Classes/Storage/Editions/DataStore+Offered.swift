import SQLDatabase

/// Work in an edition that a class server has offered keeps counting, whatever happens to the lab's file.
///
/// Uploaded editions are never marked: they are valid only in their own class, which keeps their packs.
extension DataStore {
    /// Has no effect unless an attempt has stored the edition.
    package func markOffered(logic: String) throws(StoreError) {
        guard try !isOffered(logic: logic) else { return }
        try write { try $0.execute(sql: "UPDATE logic SET is_offered = TRUE WHERE hash = ?", arguments: [logic]) }
    }

    package func isOffered(logic: String) throws(StoreError) -> Bool {
        try read { db in
            try Int.fetchOne(db, sql: "SELECT 1 FROM logic WHERE hash = ? AND is_offered", arguments: [logic]) != nil
        }
    }

    /// The hashes of a lab's offered editions.
    package func offeredEditions(of lab: String) throws(StoreError) -> [(logic: String, isLoaded: Bool)] {
        let query = "SELECT hash, load_token FROM logic WHERE lab = ? AND is_offered ORDER BY hash"
        return try read { db in
            try Row.fetchAll(db, sql: query, arguments: [lab]).map { row in
                (try row.decode(String.self, atIndex: 0), try row.decode(String?.self, atIndex: 1) != nil)
            }
        }
    }

    /// One attempt for each class and each edition that is neither marked nor uploaded.
    package func attemptsInUnofferedEditions() throws(StoreError) -> [(classID: ClassID, attempt: SavedAttempt)] {
        let query = """
            SELECT class, MIN(attempt.id) FROM attempt JOIN class_attempt ON class_attempt.attempt = attempt.id
            WHERE attempt.logic IN (SELECT hash FROM logic WHERE NOT is_offered AND NOT EXISTS (
                SELECT 1 FROM pack_item JOIN private_lab ON private_lab.lab = item WHERE pack_item.logic = hash))
            GROUP BY class, attempt.logic ORDER BY 1, 2
            """
        return try read { db in
            try Row.fetchAll(db, sql: query).compactMap { row -> (classID: ClassID, attempt: SavedAttempt)? in
                let classID: ClassID = try row.decode(atIndex: 0)
                return try Self.attempt(id: row.decode(atIndex: 1), db).map { (classID, $0) }
            }
        }
    }
}
