import DataFiles
import Foundation
import SQLDatabase

extension Schema {
    /// Each roster keeps the names that earlier releases read from it, because members are linked to them.
    static func convertRosters(_ db: Database) throws {
        for labClass in try Row.fetchAll(db, sql: "SELECT class FROM roster") {
            let id: Int64 = try labClass.decode(atIndex: 0)
            let query = "SELECT content FROM roster WHERE class = ?"
            guard let stored: Data = try Row.fetchOne(db, sql: query, arguments: [id])?.decode(atIndex: 0) else {
                continue
            }
            let converted = Data(TextDecoding.convertingLegacy(Array(stored)))
            guard converted != stored else { continue }
            try db.execute(sql: "UPDATE roster SET content = ? WHERE class = ?", arguments: [converted, id])
        }
    }
}
