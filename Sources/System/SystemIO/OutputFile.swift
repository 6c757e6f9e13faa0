package import Foundation

/// Writes text to a path that the user has specified.
///
/// An existing file keeps its mode, owner and links, and a pipe or device is written to directly.
/// The write is atomic where possible.
package enum OutputFile {
    /// A safe file name from user input: its runs of letters and digits, in lower case, joined by hyphens.
    package static func name(of words: [String]) -> String {
        words.joined(separator: "-").lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: "-")
    }

    package static func write(_ text: String, to path: String) throws(POSIXError) {
        guard let facts = FileFacts(path) else {
            // Writing through a dangling symlink creates its target.
            if FileFacts(path, isLink: true) != nil { return try overwrite(path, with: text) }
            return try replace(path, with: text, like: nil)
        }
        guard facts.kind == .file, facts.links == 1, let target = realpath(path, nil) else {
            return try overwrite(path, with: text)
        }
        defer { free(target) }
        do {
            try replace(String(cString: target), with: text, like: facts)
        } catch {
            // The folder may be read-only while the file is not.
            guard [.EACCES, .EPERM, .EROFS].contains(error.code) else { throw error }
            try overwrite(path, with: text)
        }
    }

    private static func overwrite(_ path: String, with text: String) throws(POSIXError) {
        try put(text, into: try opened(path, O_WRONLY | O_CREAT | O_TRUNC))
    }

    /// Writes a temporary file next to the old one, and renames it over the old one.
    private static func replace(_ path: String, with text: String, like old: FileFacts?) throws(POSIXError) {
        let new = "\(path).\(getpid()).part"
        let descriptor = try opened(new, O_WRONLY | O_CREAT | O_EXCL)
        do throws(POSIXError) {
            if let old {
                let isKept =
                    fchown(descriptor, old.owner, old.group) == 0 && fchmod(descriptor, old.permissions) == 0
                guard isKept else {
                    close(descriptor)
                    throw POSIXError(.EPERM)
                }
            }
            try put(text, into: descriptor)
            guard rename(new, path) == 0 else { throw failure }
        } catch {
            unlink(new)
            throw error
        }
    }

    private static func opened(_ path: String, _ flags: Int32) throws(POSIXError) -> Int32 {
        let descriptor = open(path, flags | O_CLOEXEC, 0o666)
        guard descriptor >= 0 else { throw failure }
        return descriptor
    }

    /// Writes everything and closes the file.
    private static func put(_ text: String, into descriptor: Int32) throws(POSIXError) {
        var bytes = Array(text.utf8)[...]
        while !bytes.isEmpty {
            let count = bytes.withUnsafeBytes { Foundation.write(descriptor, $0.baseAddress, $0.count) }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else {
                let reason = failure
                close(descriptor)
                throw reason
            }
            bytes = bytes.dropFirst(count)
        }
        guard close(descriptor) == 0 else { throw failure }
    }

    private static var failure: POSIXError { POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
}
