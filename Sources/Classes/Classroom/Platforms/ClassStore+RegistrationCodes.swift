import SQLDatabase
package import Storage

/// The codes that allow one dynamic registration each. Only their hashes are stored.
extension ClassStore {
    package static let registrationCodeHours: Int64 = 24

    package func addRegistrationCode(clock: Int64) throws(StoreError) -> String {
        let code: String = Token.random()
        try restoreRegistrationCode(code, expires: clock + Self.registrationCodeHours * 3_600, clock: clock)
        return code
    }

    /// Consumes a code, and returns when it would have expired. Nil if it is not valid, which needs no write.
    package func takeRegistrationCode(_ code: String, clock: Int64) throws(StoreError) -> Int64? {
        let rows = "FROM registration_code WHERE hash = ? AND expires > ?"
        let arguments: StatementArguments = [Token.hash(code), clock]
        guard try progress.read({ try Int64.fetchOne($0, sql: "SELECT expires \(rows)", arguments: arguments) }) != nil
        else { return nil }
        return try progress.write {
            try Int64.fetchOne($0, sql: "DELETE \(rows) RETURNING expires", arguments: arguments)
        }
    }

    /// Makes a code valid again after a registration has failed.
    package func restoreRegistrationCode(_ code: String, expires: Int64, clock: Int64) throws(StoreError) {
        try progress.write { db in
            try db.execute(sql: "DELETE FROM registration_code WHERE expires <= ?", arguments: [clock])
            try db.execute(
                sql: "INSERT INTO registration_code (hash, expires) VALUES (?, ?)",
                arguments: [Token.hash(code), expires])
        }
    }
}
