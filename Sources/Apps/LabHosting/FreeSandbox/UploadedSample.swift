package import DataFiles
import Foundation
package import LabEngine
package import Storage
import SystemIO

/// The export that the owner of a personal server has uploaded last. It is a file, so that any worker can read it.
package struct UploadedSample: Sendable {
    private let folder: URL
    private let ownerFile: URL

    private static let bundled: Result<DataFile, DataProblem> = Result { () throws(DataProblem) in try invoices() }

    private static func invoices(sizeBytes: Int64? = nil) throws(DataProblem) -> DataFile {
        try DataFile(name: SampleInvoices.name, bytes: SampleInvoices.bytes(count: 10_000), sizeBytes: sizeBytes)
    }

    package init(in store: DataStore) {
        folder = store.sampleFolder
        ownerFile = store.sampleOwnerFile
    }

    /// Nil if there is no upload, or it has expired.
    package var id: String? {
        try? deleteIfExpired()
        return try? FileManager.default.contentsOfDirectory(atPath: folder.path).first {
            $0 != ownerFile.lastPathComponent
        }
    }

    /// Replaces the previous upload without parsing the new one, and returns its id.
    package func save(_ bytes: [UInt8], name: String, for learner: String) throws -> String {
        try delete()
        try FileManager.default.createDirectory(
            at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        let plain = name.unicodeScalars.suffix(50).map {
            CharacterSet.alphanumerics.contains($0) || $0 == "." ? $0 : "-"
        }
        let id = Token.random() + "." + String(String.UnicodeScalarView(plain))
        try Data(learner.utf8).write(to: ownerFile)
        try Data(bytes).write(to: folder.appending(path: id))
        return id
    }

    package func delete() throws {
        if FileManager.default.fileExists(atPath: folder.path) { try FileManager.default.removeItem(at: folder) }
    }

    package func deleteIfExpired() throws {
        let saved = try? FileManager.default.attributesOfItem(atPath: folder.path)[.modificationDate] as? Date
        if let saved, -saved.timeIntervalSinceNow > Double(Scratch.lifetimeHours) * 3_600 { try delete() }
    }

    /// The file's name. An empty id stands for the bundled sample.
    package static func name(of id: String) -> String {
        id.isEmpty ? SampleInvoices.name : String(id.drop { $0 != "." }.dropFirst())
    }

    /// Parses the file, so call it only in a worker.
    package static func file(_ id: String, options: String, sizeBytes: Int64? = nil, on host: LabHost)
        throws(DataProblem) -> DataFile
    {
        guard !id.isEmpty else { return try sizeBytes == nil ? bundled.get() : invoices(sizeBytes: sizeBytes) }
        let upload = UploadedSample(in: host.store)
        guard host.addsLearners, upload.id == id,
            let data = try? Data(contentsOf: upload.folder.appending(path: id), options: .mappedIfSafe)
        else { throw DataProblem("This file is no longer stored", "Upload it again") }
        return try DataFile(name: name(of: id), bytes: Array(data), options: options, sizeBytes: sizeBytes)
    }
}
