package import Foundation

/// Removed as a whole when the process exits, so that tests need no cleanup and their background jobs keep their files.
private let root: URL = {
    atexit { try? FileManager.default.removeItem(at: root) }
    return FileManager.default.temporaryDirectory.appending(path: "shardlab-tests-\(UUID())")
}()

/// A new, empty folder.
package func temporaryFolder() throws -> URL {
    let folder = root.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(
        at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    return folder
}

/// File operations with paths relative to this folder. Missing parent folders are created.
extension URL {
    package func makeFolder(_ name: String) throws {
        try FileManager.default.createDirectory(at: appending(path: name), withIntermediateDirectories: true)
    }

    package func write(_ bytes: some Sequence<UInt8>, to name: String) throws {
        let file = appending(path: name)
        try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(bytes).write(to: file)
    }

    package func write(_ text: String, to name: String) throws { try write(text.utf8, to: name) }

    package func read(_ name: String) throws -> String {
        String(decoding: try Data(contentsOf: appending(path: name)), as: UTF8.self)
    }

    package func remove(_ name: String) throws { try FileManager.default.removeItem(at: appending(path: name)) }
}
