import Foundation
import GRDB
import SQLDatabase

/// The progress file of a copy. It has another name until it is complete and on disk.
final class NewProgressFile {
    private static let partialPrefix = "incomplete-copy-"

    private let location: StoreLocation
    private let folder: URL
    private let path: String
    private let partial: String
    private let descriptor: Int32

    /// Creates the folder if it is missing, and deletes what interrupted copies have left in it.
    init(in folderPath: String) throws(StoreError) {
        let folder: URL = StoreLocation.url(ofFolder: folderPath)
        let path: String = StoreLocation.file(inFolder: folderPath)
        try Self.checkIsFree(path)
        guard (try? FileAccess.createFolder(folder)) != nil else {
            throw .rejected("Cannot create the folder \(folderPath). Check its path and permissions.")
        }
        let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
        for name in names where name.hasPrefix(Self.partialPrefix) { unlink(folder.appending(path: name).path) }
        let partial: String = folder.appending(path: Self.partialPrefix + UUID().uuidString).path
        let created: Int32 = open(partial, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard created >= 0 else {
            throw .rejected("Cannot write to \(folderPath) (\(String(cString: strerror(errno)))).")
        }
        (location, self.folder, self.path) = (.folder(folderPath), folder, path)
        (self.partial, descriptor) = (partial, created)
    }

    deinit {
        unlink(partial)
        close(descriptor)
    }

    /// `fill` gets the empty tables.
    func create<T>(_ fill: (SQLDatabase.Database) throws -> T) throws(StoreError) -> T {
        do {
            var configuration = Configuration()
            // An interrupted file is discarded, so it needs no journal on disk.
            configuration.prepareDatabase {
                try $0.execute(sql: "PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF")
            }
            let database = try DatabaseQueue(path: partial, configuration: configuration)
            try SQLiteSchema.migrator.migrate(database)
            let result: T = try database.write { try fill(SQLDatabase.Database(SQLiteConnection($0))) }
            try database.close()
            guard fsync(descriptor) == 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
            try FolderLock.during(.writing, in: folder) {
                try Self.checkIsFree(path)
                // The journal of a file that was moved away would be rolled back into the new one.
                unlink(ProgressFile.journal(path))
                try ProgressFile.install(partial, as: path, in: folder)
            }
            return result
        } catch let error as DatabaseError {
            let detail: String = error.message ?? "SQLite error \(error.resultCode.rawValue)"
            throw .rejected("Cannot write the copy to \(location) (\(detail)). It was discarded.")
        } catch {
            throw location.translated(error)
        }
    }

    private static func checkIsFree(_ path: String) throws(StoreError) {
        guard (try? FileManager.default.attributesOfItem(atPath: path)) != nil else { return }
        throw .rejected("\(path) already exists. Choose a new folder for the copy, or move that file away.")
    }
}
