// The compiler takes `stat` for a part of whichever C module was built with its header first.
import CDispatch
import Foundation
import GRDB

/// The open progress file. If another file takes its place, such as a backup, that one is opened instead.
///
/// `lock` guards all mutable state.
final class Connection: @unchecked Sendable {
    private struct FileID: Equatable {
        let device: dev_t
        let inode: ino_t

        init?(_ path: String) {
            var facts = stat()
            guard stat(path, &facts) == 0 else { return nil }
            (device, inode) = (facts.st_dev, facts.st_ino)
        }
    }

    let path: String
    private let folder: URL?
    /// Held while the folder's lock is waited for, so that this program's threads need not poll for it among themselves.
    private let lock = NSLock()
    private(set) var database: DatabaseQueue
    private var file: FileID?
    /// A backup that is copied over the file keeps its inode, and may need a migration.
    private var seemedDamaged = false
    private var report: @Sendable (String) -> Void = { _ in }

    init(path: String, in folder: URL, creates: Bool) throws {
        (self.path, self.folder) = (path, folder)
        let before = FileID(path)
        database = try ProgressFile.open(path, in: folder, creates: creates)
        file = before ?? FileID(path)
    }

    /// A database in memory.
    init() throws {
        (path, folder) = ("memory", nil)
        database = try DatabaseQueue()
        try Schema.migrator.migrate(database)
    }

    func onReopening(_ report: @escaping @Sendable (String) -> Void) {
        lock.withLock { self.report = report }
    }

    func use<T>(for kind: FolderLock.Kind, _ body: (DatabaseQueue) throws -> T) throws -> T {
        try lock.withLock {
            try reopenIfNeeded()
            do {
                return try FolderLock.during(kind, in: folder) { try body(database) }
            } catch let error as DatabaseError {
                let signsOfDamage: [ResultCode] = [.SQLITE_ERROR, .SQLITE_CORRUPT, .SQLITE_NOTADB]
                seemedDamaged = signsOfDamage.contains(error.resultCode)
                throw error
            }
        }
    }

    private func reopenIfNeeded() throws {
        guard let folder else { return }
        let present = FileID(path)
        guard present != file || seemedDamaged else { return }
        database = try ProgressFile.open(path, in: folder, creates: false)
        AttemptLock.markAllChanged(in: folder)
        if present != file { report("\(path) was replaced and has been reopened.") }
        (file, seemedDamaged) = (present, false)
    }
}
