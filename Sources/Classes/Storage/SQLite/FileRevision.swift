// The compiler treats `stat` as part of whichever C module was built with its header first.
import CDispatch
import Foundation
import GRDB
import Synchronization

/// A number in the header of the progress file that every exclusive write changes.
///
/// It is read without a lock, whereas a query has to wait for every input that is being committed.
final class FileRevision: Sendable {
    /// The offset of `user_version` in SQLite's file header.
    private static let offset: off_t = 60

    private let path: String
    /// It stays open, because closing it would release the locks that SQLite holds on the file in this process.
    private let file = Mutex<(descriptor: Int32, id: FileID)?>(nil)

    init(path: String) {
        self.path = path
    }

    deinit { file.withLock { if let file = $0 { close(file.descriptor) } } }

    /// Random, because a counter would repeat its values after a backup was restored.
    static func change(_ db: GRDB.Database) throws {
        try db.execute(sql: "PRAGMA user_version = \(Int32.random(in: 1...Int32.max))")
    }

    /// Nil if the file cannot be read.
    var current: Int32? {
        guard let id = FileID(path) else { return nil }
        return file.withLock { file in
            if file?.id != id {
                if let replaced = file { close(replaced.descriptor) }
                let descriptor: Int32 = open(path, O_RDONLY | O_CLOEXEC)
                file = descriptor < 0 ? nil : (descriptor, id)
            }
            var number: Int32 = 0
            guard let file, pread(file.descriptor, &number, 4, Self.offset) == 4 else { return nil }
            return number
        }
    }
}

/// Identifies a file, whatever its name is.
struct FileID: Equatable {
    private let device: dev_t
    private let inode: ino_t

    init?(_ path: String) {
        var facts = stat()
        guard stat(path, &facts) == 0 else { return nil }
        (device, inode) = (facts.st_dev, facts.st_ino)
    }
}
