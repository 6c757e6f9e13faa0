package import LabEngine
import SQLDatabase

/// The version of each lab file that class servers offer, so that all their processes agree while the file is edited.
extension DataStore {
    /// Nil if no version of the file was recorded. Its data files have only their hashes.
    package func loadedLab(atPath path: String) throws(StoreError) -> LogicTexts? {
        try read { db in
            try String.fetchOne(db, sql: "SELECT value FROM setting WHERE name = ?", arguments: ["lab \(path)"])
                .map { try JSONLine.decode(LogicTexts.self, from: $0) }
        }
    }

    package func recordLoaded(_ texts: LogicTexts) throws(StoreError) {
        try write { db in
            try db.execute(
                sql: "INSERT INTO setting (name, value) VALUES (?1, ?2) ON CONFLICT (name) DO UPDATE SET value = ?2",
                arguments: ["lab \(texts.path)", try JSONLine.encode(texts)])
        }
    }

    /// Afterwards, each lab is loaded as it is on disk.
    package func forgetLoadedLabs() throws(StoreError) {
        try write { try $0.execute(sql: "DELETE FROM setting WHERE name LIKE 'lab %'") }
    }
}
