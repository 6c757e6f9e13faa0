import Foundation
package import SystemIO
import Wording

extension InstalledPacks {
    /// Adds a pack, or replaces the one with its name. Other processes see either all of the old one or all of the new.
    ///
    /// The caller lints the pack first.
    @discardableResult
    package func install(_ pack: Pack) throws(PlainError) -> PackChange {
        let lock = try lock()
        defer { unlock(lock) }
        let change = try change(for: pack)
        guard !change.isUnchanged else { return change }
        do {
            for (file, bytes) in pack.contents { try Self.write(bytes, to: "\(scratchPath)/\(file)") }
            try publish(pack.name)
            // Work in their editions is still graded.
            for edition in change.absorbedPacks.flatMap(editionPaths) {
                try Self.move(edition, to: newReplacedPath(of: pack.name))
            }
        } catch {
            throw cannotChange(error)
        }
        return change
    }

    /// Removes a pack with its earlier editions. Attempts on its labs are kept.
    package func remove(_ name: String) throws(PlainError) {
        let names = Self.names(in: path)
        guard names.contains(name) else {
            let near = nearest(name, in: names).map { "Did you mean \($0)? " } ?? ""
            throw PlainError("No pack named \"\(name)\" is installed. \(near)Run shardlab list --packs to see them.")
        }
        let lock = try lock()
        defer { unlock(lock) }
        guard rename(path(of: name), scratchPath) == 0 else { throw cannotChange(Self.failure) }
        try? FileManager.default.removeItem(atPath: "\(replacedPath)/\(name)")
    }

    /// The staging folder in which the lock holder prepares or deletes a pack.
    var scratchPath: String { path + "/.scratch" }

    private func publish(_ name: String) throws {
        let target = path(of: name)
        guard FileFacts(target, isLink: true) != nil else { return try Self.move(scratchPath, to: target) }
        let replaced = try newReplacedPath(of: name)
        if Self.exchange(scratchPath, target) { return try Self.move(scratchPath, to: replaced) }
        // NFS cannot exchange folders, so there the pack is missing for an instant.
        try Self.move(target, to: replaced)
        do {
            try Self.move(scratchPath, to: target)
        } catch {
            try? Self.move(replaced, to: target)
            throw error
        }
    }

    /// Where the pack's next earlier edition goes. Only the folders above it are created.
    func newReplacedPath(of name: String) throws -> String {
        try FileManager.default.createDirectory(atPath: "\(replacedPath)/\(name)", withIntermediateDirectories: true)
        return "\(replacedPath)/\(name)/\((replacedNumbers(of: name).last ?? 0) + 1)"
    }

    /// Takes the lock on the packs folder, waiting for other processes, and deletes what an interrupted one left
    /// behind.
    func lock() throws(PlainError) -> Int32 {
        do {
            // As for the progress store, only the owner may read the data folder.
            try FileManager.default.createDirectory(
                at: dataFolder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        } catch {
            throw cannotChange(error)
        }
        let descriptor = open(path + "/.lock", O_RDWR | O_CREAT | O_CLOEXEC, 0o666)
        guard descriptor >= 0 else { throw cannotChange(Self.failure) }
        while flock(descriptor, LOCK_EX) != 0, errno == EINTR {}
        try? FileManager.default.removeItem(atPath: scratchPath)
        return descriptor
    }

    func unlock(_ descriptor: Int32) {
        try? FileManager.default.removeItem(atPath: scratchPath)
        close(descriptor)
    }

    private func cannotChange(_ error: any Error) -> PlainError {
        let cause = (error as? POSIXError) ?? (error as? CocoaError)?.underlying as? POSIXError
        let reason = cause.map { ": " + String(cString: strerror($0.code.rawValue)) } ?? ""
        return PlainError("Cannot write to \(path)\(reason). Check the folder's permissions and the free space.")
    }

    /// The file is on disk before the pack is published, so that a power failure leaves no empty files in it.
    static func write(_ bytes: [UInt8], to path: String) throws {
        let file = URL(filePath: path)
        try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(bytes).write(to: file, options: .withoutOverwriting)
        let handle = try FileHandle(forWritingTo: file)
        defer { try? handle.close() }
        try handle.synchronize()
    }

    static func move(_ source: String, to target: String) throws {
        guard rename(source, target) == 0 else { throw failure }
    }

    /// Swaps two folders atomically. Swift does not import `renameat2`.
    private static func exchange(_ first: String, _ second: String) -> Bool {
        typealias Rename = @convention(c) (Int32, UnsafePointer<CChar>, Int32, UnsafePointer<CChar>, UInt32) -> Int32
        let renameExchange: UInt32 = 2
        guard let symbol = dlsym(nil, "renameat2") else { return false }
        return unsafeBitCast(symbol, to: Rename.self)(AT_FDCWD, first, AT_FDCWD, second, renameExchange) == 0
    }

    private static var failure: POSIXError { POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
}
