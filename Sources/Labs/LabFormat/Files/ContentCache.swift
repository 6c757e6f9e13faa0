import DataFiles
import Foundation
import Synchronization

/// What identifies one version of a file on disk.
struct FileStamp: Hashable {
    private let path: String
    private let facts: [Int64]

    /// File systems round times, so a file that was just written could change again and keep its stamp.
    private static let settleSeconds = 2

    /// Nil for a file that is missing or was just written.
    init?(_ path: String) {
        var status = stat()
        guard stat(path, &status) == 0, abs(time(nil) - status.st_ctim.tv_sec) > Self.settleSeconds else { return nil }
        self.path = path
        facts = [
            Int64(truncatingIfNeeded: status.st_ino), Int64(status.st_size), Int64(status.st_ctim.tv_sec),
            Int64(status.st_ctim.tv_nsec),
        ]
    }
}

/// Avoids decoding and hashing a lab's files each time the lab is parsed.
final class ContentCache: Sendable {
    private struct Weak {
        weak var content: FileContent?
    }

    private struct State {
        /// Entries stay valid as long as any lab holds the content.
        var byStamp: [FileStamp: Weak] = [:]
        /// Most recent first. They are compared with files that have no stamp.
        var recent: [(bytes: [UInt8], content: FileContent)] = []
    }

    static let shared = ContentCache()

    private static let maxRecentBytes = 64 << 20
    private static let maxRecentFiles = 200

    private let state = Mutex(State())

    func content(_ stamp: FileStamp) -> FileContent? { state.withLock { $0.byStamp[stamp]?.content } }

    func content(of bytes: [UInt8], stamp: FileStamp?) throws(DataProblem) -> FileContent {
        let known: FileContent? = state.withLock { $0.recent }.first { $0.bytes == bytes }?.content
        let content: FileContent = if let known { known } else { try FileContent.decoding(bytes) }
        state.withLock { state in
            if let stamp {
                state.byStamp = state.byStamp.filter { $0.value.content != nil }
                state.byStamp[stamp] = Weak(content: content)
            }
            guard known == nil else { return }
            state.recent.insert((bytes, content), at: 0)
            var total = state.recent.reduce(0) { $0 + $1.bytes.count }
            while total > Self.maxRecentBytes || state.recent.count > Self.maxRecentFiles {
                total -= state.recent.removeLast().bytes.count
            }
        }
        return content
    }
}
