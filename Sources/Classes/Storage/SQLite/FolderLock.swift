import Foundation

/// Lets the programs that use a data folder access its progress file in turn.
///
/// SQLite alone would refuse some of many learners who type at the same time: it has no queue, and gives up after a while.
/// The lock is advisory: where the file system has none, or a stopped program keeps it, SQLite's own locks decide.
enum FolderLock {
    enum Kind: Int32 {
        case reading
        case writing

        fileprivate var operation: Int32 { self == .reading ? LOCK_SH : LOCK_EX }
    }

    private static let timeoutSeconds = 30

    /// Runs `body` while holding the folder's lock; without a folder, runs it immediately.
    static func during<Result>(_ kind: Kind, in folder: URL?, _ body: () throws -> Result) rethrows -> Result {
        guard let folder else { return try body() }
        let descriptor = open(folder.path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        defer { if descriptor >= 0 { close(descriptor) } }
        if descriptor >= 0 { wait(for: descriptor, kind) }
        return try body()
    }

    /// `flock` has no timeout, so another thread blocks in it. Its copy of the descriptor shares the lock.
    private static func wait(for descriptor: Int32, _ kind: Kind) {
        guard flock(descriptor, kind.operation | LOCK_NB) != 0, errno == EWOULDBLOCK || errno == EINTR else { return }
        let copy = fcntl(descriptor, F_DUPFD_CLOEXEC, 0)
        guard copy >= 0 else { return }
        let isLocked = DispatchSemaphore(value: 0)
        // Not a dispatch queue, whose threads may all be waiting here.
        Thread.detachNewThread {
            while flock(copy, kind.operation) != 0, errno == EINTR {}
            close(copy)
            isLocked.signal()
        }
        _ = isLocked.wait(timeout: .now() + .seconds(timeoutSeconds))
    }
}
