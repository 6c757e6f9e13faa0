import Foundation
import LabEngine

/// The lines that a learner typed at a terminal, in a file that only its owner can read: one JSON string per line.
///
/// Each entry is appended under a lock, so runs that are open at the same time lose none of each other's entries.
/// History is a convenience: if the file cannot be used, the run continues without it.
package struct CommandHistory: Sendable {
    package static let maxEntries = 2_000

    let path: String

    /// The latest entries, oldest first. Trims the file once it holds twice as many.
    package func load() -> [String] {
        withLockedFile { file in
            let lines = (try file.readToEnd() ?? Data()).split(separator: 0x0A)
            let latest = lines.suffix(Self.maxEntries)
            if lines.count >= 2 * Self.maxEntries {
                try file.truncate(atOffset: 0)
                try file.write(contentsOf: Data(latest.joined(separator: [0x0A])))
            }
            let decoder = JSONDecoder()
            return latest.compactMap { try? decoder.decode(String.self, from: $0) }
        } ?? []
    }

    package func append(_ entry: String) {
        guard entry.utf8.count <= Journal.inputLimitBytes else { return }
        // The line feed comes first, so that an entry that was cut short does not damage the next one.
        withLockedFile { try $0.write(contentsOf: Data("\n\(JSONLine.encode(entry))".utf8)) }
    }

    @discardableResult
    private func withLockedFile<T>(_ body: (FileHandle) throws -> T) -> T? {
        let descriptor = open(path, O_RDWR | O_APPEND | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        var status = stat()
        // In a shared folder, another account may have created the file.
        guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG, status.st_uid == geteuid(),
            flock(descriptor, LOCK_EX) == 0
        else { return nil }
        return try? body(FileHandle(fileDescriptor: descriptor))
    }
}

extension DataStore {
    /// Nil if the store has no folder for history files.
    package func history(of learner: String) -> CommandHistory? {
        let name = "history-\(SHA256Text.of(learner).prefix(32))"
        return (folder ?? historyFolder).map { CommandHistory(path: $0.appending(path: name).path) }
    }

    /// A failure only means that there is no history.
    package func createHistoryFolder() {
        if let historyFolder { try? FileAccess.createFolder(historyFolder) }
    }

    /// Does not create the file.
    func storedHistory(of learner: String) -> [String] {
        guard let history = history(of: learner), access(history.path, F_OK) == 0 else { return [] }
        return history.load()
    }

    func moveHistory(from source: String, to target: String) {
        for entry in storedHistory(of: source) { history(of: target)?.append(entry) }
        if let path = history(of: source)?.path { unlink(path) }
    }

    /// Also removes the file `history`, in which versions up to 0.2.0 mixed the lines of all learners.
    func removeHistory(of learner: String) {
        let mixed: String? = (folder ?? historyFolder)?.appending(path: "history").path
        for path in [history(of: learner)?.path, mixed].compactMap(\.self) {
            unlink(path)
        }
    }
}
