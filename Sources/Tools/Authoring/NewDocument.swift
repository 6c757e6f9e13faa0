import Foundation
import LabLibrary
import SystemIO

/// The place of a lab or course that `shardlab new` creates.
struct NewDocument {
    let topic: String
    let name: String
    private let folder: String

    var isCourse: Bool { topic == LabsFolder.courses }
    var labs: LabsFolder { LabsFolder(root: URL(filePath: folder, directoryHint: .isDirectory)) }

    init(_ id: String, in folder: String) throws(AuthoringError) {
        let parts = id.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2,
            parts.allSatisfy({ $0.wholeMatch(of: /[a-z0-9][a-z0-9-]*/.matchingSemantics(.unicodeScalar)) != nil }),
            parts[1] != "enhancements"
        else { throw .invalidLabName(id) }
        topic = String(parts[0])
        name = String(parts[1])
        self.folder = folder
    }

    /// Writes the document and returns its path. If that would overwrite a file, nothing is written.
    ///
    /// - Parameter attachments: Files by their path in the topic's folder. One that is already there is shared.
    func write(_ text: String, attachments: [String: [UInt8]] = [:]) throws(AuthoringError) -> String {
        let document = path(of: name + ".md")
        guard FileFacts(document, isLink: true) == nil else { throw .fileExists(document) }
        let missing = attachments.filter { labs.bytes("\(topic)/\($0.key)") != $0.value }
        if let taken = missing.keys.sorted().map(path).first(where: { FileFacts($0, isLink: true) != nil }) {
            throw .attachmentExists(taken)
        }
        for (file, bytes) in missing { try Self.create(path(of: file), with: Data(bytes)) }
        try Self.create(document, with: Data(text.utf8))
        return document
    }

    private func path(of file: String) -> String { DisplayPath.relative("\(folder)/\(topic)/\(file)") }

    private static func create(_ path: String, with data: Data) throws(AuthoringError) {
        do {
            try FileManager.default.createDirectory(
                atPath: LabFolderFiles.parent(path), withIntermediateDirectories: true)
            try data.write(to: URL(filePath: path), options: .withoutOverwriting)
        } catch {
            throw .cannotWrite(path)
        }
    }
}
