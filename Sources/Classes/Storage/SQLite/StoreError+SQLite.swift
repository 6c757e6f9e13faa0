import Foundation
import GRDB

extension StoreError {
    /// Translates an error from opening, reading or writing the file.
    init(sqlite error: any Error, path: String, savesInput: Bool = false) {
        if let error = error as? DatabaseError {
            self.init(error, path: path, savesInput: savesInput)
        } else {
            self.init(any: error, path: path)
        }
    }

    private init(_ error: DatabaseError, path: String, savesInput: Bool) {
        let detail = error.message ?? "SQLite error \(error.resultCode.rawValue)"
        switch error.resultCode {
        case .SQLITE_READONLY where error.extendedResultCode == .SQLITE_READONLY_DBMOVED: self = .replaced(path: path)
        case .SQLITE_READONLY: self = .readOnly(path: path, detail: detail)
        case .SQLITE_IOERR where Self.isJournalReadOnly(path), .SQLITE_CANTOPEN where Self.isJournalReadOnly(path):
            self = .unusable(path: ProgressFile.journal(path), detail: "permission denied")
        case .SQLITE_IOERR where Self.isWriteFailure(error.extendedResultCode):
            self = savesInput ? .unwritten(path: path, detail: detail) : .noRoom(path: path, detail: detail)
        case .SQLITE_FULL: self = savesInput ? .full(path: path) : .noRoom(path: path, detail: detail)
        // An intact file never causes these: a table or column is missing, or an index contradicts its table.
        case .SQLITE_NOTADB, .SQLITE_CORRUPT, .SQLITE_ERROR, .SQLITE_CONSTRAINT, .SQLITE_MISMATCH, .SQLITE_SCHEMA,
            .SQLITE_FORMAT, .SQLITE_TOOBIG:
            self = .damaged(path: path, detail: detail)
        case .SQLITE_BUSY, .SQLITE_LOCKED: self = .busy(path: path)
        default: self = .unusable(path: path, detail: detail)
        }
    }

    private static func isJournalReadOnly(_ path: String) -> Bool {
        access(ProgressFile.journal(path), W_OK) != 0 && errno == EACCES
    }

    private static func isWriteFailure(_ code: ResultCode) -> Bool {
        [.SQLITE_IOERR_WRITE, .SQLITE_IOERR_FSYNC, .SQLITE_IOERR_DIR_FSYNC, .SQLITE_IOERR_TRUNCATE].contains(code)
    }
}
