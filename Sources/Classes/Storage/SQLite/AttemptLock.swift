package import Foundation
import LabEngine

/// Locks an attempt for one run with a file lock, which the system releases when the process ends, even by a crash.
package final class AttemptLock: StoreLock {
    private let descriptor: Int32

    /// - Throws: an error that names the other process if the attempt is locked already.
    package init(attempt: SavedAttempt, folder: URL) throws(StoreError) {
        let path = Self.path(attempt, in: folder)
        let descriptor = FileAccess(folder: folder).openOrCreate(path)
        guard descriptor >= 0 else {
            throw .unusable(path: path, detail: String(cString: strerror(errno)))
        }
        var retries = 2_000
        while flock(descriptor, LOCK_EX | LOCK_NB) != 0 {
            let reason = errno
            if reason == EINTR { continue }
            // A shared lock comes from a process that is looking up the holder, and is brief, so retry.
            if reason == EWOULDBLOCK, retries > 0, flock(descriptor, LOCK_SH | LOCK_NB) == 0 {
                flock(descriptor, LOCK_UN)
                retries -= 1
                usleep(1_000)
                continue
            }
            let holder = Self.holder(descriptor)
            close(descriptor)
            if reason == EWOULDBLOCK { throw .attemptTaken(lab: attempt.header.lab, holder: holder) }
            throw .unlockable(folder: folder.path, detail: String(cString: strerror(reason)))
        }
        self.descriptor = descriptor
        Self.writeHolder(descriptor)
    }

    /// Unlocks the attempt now, however long this object is still referenced.
    package func release() {
        flock(descriptor, LOCK_UN)
    }

    deinit {
        // Closing alone keeps the lock while a child process that is being started has a copy of the descriptor.
        release()
        close(descriptor)
    }

    private static func path(_ attempt: SavedAttempt, in folder: URL) -> String {
        "\(folder.path)/attempt-\(attempt.id).lock"
    }

    /// The process that has the attempt locked; nil if none has.
    static func holder(of attempt: SavedAttempt, in folder: URL) -> String? {
        let descriptor = open(path(attempt, in: folder), O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        guard flock(descriptor, LOCK_SH | LOCK_NB) == 0 else { return errno == EWOULDBLOCK ? holder(descriptor) : nil }
        flock(descriptor, LOCK_UN)
        return nil
    }

    /// Deletes the lock file after its attempt was deleted.
    static func removeFile(of attempt: SavedAttempt, in folder: URL) {
        unlink(path(attempt, in: folder))
    }

    private static func writeHolder(_ descriptor: Int32) {
        let text = "process \(getpid())"
        guard ftruncate(descriptor, 0) == 0 else { return }
        _ = text.withCString { pwrite(descriptor, $0, strlen($0), 0) }
    }

    private static func holder(_ descriptor: Int32) -> String {
        var bytes = [UInt8](repeating: 0, count: 64)
        let count = pread(descriptor, &bytes, bytes.count, 0)
        return count > 0 ? String(decoding: bytes.prefix(count), as: UTF8.self) : "process unknown"
    }
}
