import Foundation
package import LabFormat
package import LabLibrary
import SystemIO
import Wording

extension Pack {
    /// The errors that keep the pack from being installed.
    ///
    /// - Throws: an error if it needs a pack that is not installed.
    package func errors(in library: LabSearchPath) throws -> [Diagnostic] {
        let missing = requires.filter { name in !library.folders.contains { $0.origin == .pack(name) } }
        guard missing.isEmpty else {
            let names = "\(inflected("pack", for: missing.count)) \(InstalledPacks.abridged(missing))"
            let pronoun = inflected("it", for: missing.count, plural: "them")
            throw PlainError("The pack \(name) needs the \(names). Add \(pronoun) first.")
        }
        return try LintPaths.diagnostics(of: folder, in: library.forChecking(self)).filter { $0.severity == .error }
    }

    /// - Parameter output: A file or a folder. Defaults to the current directory.
    package func write(to output: String?) throws -> (path: String, bytes: Int) {
        let (path, bytes) = (path(in: output), try archive())
        try Self.write(bytes, to: path)
        return (path, bytes.count)
    }

    private func path(in output: String?) -> String {
        let file = "\(name).\(Self.fileExtension)"
        guard let output else { return file }
        if output.hasSuffix("/") { return output + file }
        return FileFacts(output)?.kind == .folder ? "\(output)/\(file)" : output
    }

    /// A pack starts with its manifest, whose name follows the fixed fields of a zip entry. `mktemp` makes an empty file.
    private static func isReplaceable(_ file: URL) -> Bool {
        let nameOffset = 30
        guard let bytes = try? Data(contentsOf: file, options: .mappedIfSafe) else { return false }
        return bytes.isEmpty || bytes.dropFirst(nameOffset).starts(with: manifestName.utf8)
    }

    private static func write(_ bytes: [UInt8], to path: String) throws {
        let file = URL(filePath: path).resolvingSymlinksInPath()
        let kind = FileFacts(path)?.kind
        if kind == .file, !isReplaceable(file) {
            throw PlainError("\(path) already exists and is not a pack. Choose another file with -o.")
        }
        do {
            if kind == .other { return try FileHandle(forWritingTo: URL(filePath: path)).write(contentsOf: bytes) }
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(bytes).write(to: file, options: .atomic)
        } catch {
            throw AuthoringError.cannotWrite(path)
        }
    }
}
