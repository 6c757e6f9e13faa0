// The compiler treats `stat` as part of whichever C module was built with its header first.
package import CDispatch
import Foundation

/// A file's metadata, from `stat`.
package struct FileFacts: Equatable {
    package enum Kind {
        case file
        case folder
        /// A pipe or a device.
        case other
    }

    package let kind: Kind
    package let links: Int
    package let owner: uid_t
    let group: gid_t
    let permissions: mode_t
    private let device: dev_t
    private let inode: ino_t
    /// Changes when the file is saved, including by editors that replace the file.
    private let stamp: [Int64]

    /// Nil if there is no such file. A link is followed, unless `isLink` asks for the link itself.
    package init?(_ path: String, isLink: Bool = false) {
        var facts = stat()
        guard isLink ? lstat(path, &facts) == 0 : stat(path, &facts) == 0 else { return nil }
        self.init(facts)
    }

    package init?(descriptor: Int32) {
        var facts = stat()
        guard fstat(descriptor, &facts) == 0 else { return nil }
        self.init(facts)
    }

    /// Whether both are one file, whatever paths and links lead to it.
    package func isSameFile(as other: FileFacts) -> Bool { (device, inode) == (other.device, other.inode) }

    private init(_ facts: stat) {
        (device, inode) = (facts.st_dev, facts.st_ino)
        kind =
            switch facts.st_mode & S_IFMT {
            case S_IFREG: .file
            case S_IFDIR: .folder
            default: .other
            }
        links = Int(facts.st_nlink)
        owner = facts.st_uid
        group = facts.st_gid
        permissions = facts.st_mode & 0o7777
        stamp = [
            Int64(bitPattern: UInt64(facts.st_ino)), Int64(facts.st_size), Int64(facts.st_mtim.tv_sec),
            Int64(facts.st_mtim.tv_nsec),
        ]
    }
}
