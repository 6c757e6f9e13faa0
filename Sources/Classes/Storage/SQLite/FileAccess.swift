// The compiler treats `stat` as part of whichever C module was built with its header first.
import CDispatch
import Foundation

/// Permissions of the files in a data folder, which hold personal links.
///
/// They are private to their owner, unless the folder is writable by its group: then the group shares them.
struct FileAccess {
    /// The group that shares the folder; nil if it is private.
    private let group: gid_t?

    init(folder: URL) {
        var facts = stat()
        group = stat(folder.path, &facts) == 0 && facts.st_mode & S_IWGRP != 0 ? facts.st_gid : nil
    }

    var isShared: Bool { group != nil }

    /// Creates a missing folder that only its owner can access.
    static func createFolder(_ folder: URL) throws {
        let parent = folder.standardizedFileURL.deletingLastPathComponent()
        if mkdir(folder.path, 0o700) == 0 { return }
        if errno == ENOENT {
            try FileManager.default.createDirectory(at: parent, withIntermediateDirectories: true)
            if mkdir(folder.path, 0o700) == 0 { return }
        }
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    }

    /// Opens a file for reading and writing, and creates it if it is missing. Returns -1 and sets `errno` on failure.
    func openOrCreate(_ path: String) -> Int32 {
        let existing = open(path, O_RDWR | O_CLOEXEC)
        guard existing < 0, errno == ENOENT else { return existing }
        let created = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0o600)
        if created >= 0 { apply(to: created) }
        return created
    }

    /// Corrects a file that has one of `modes`, as earlier versions created it. Any other mode is the owner's choice.
    ///
    /// No descriptor is opened: closing one would release the locks that SQLite holds on the file in this process.
    func correct(_ path: String, from modes: [mode_t]) {
        var facts = stat()
        guard lstat(path, &facts) == 0, facts.st_uid == geteuid(), modes.contains(facts.st_mode & 0o777) else { return }
        let isShared = group.map { chown(path, .max, $0) == 0 } ?? false
        chmod(path, isShared ? 0o660 : 0o600)
    }

    private func apply(to descriptor: Int32) {
        if let group, fchown(descriptor, .max, group) == 0 { fchmod(descriptor, 0o660) }
    }
}
