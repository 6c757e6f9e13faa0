import BSON
package import DataFiles
import Foundation
package import LabFormat
package import LabSandbox
import ShardCluster
package import ShardStorage
import SystemIO
import Wording

/// A user's own export or dump, which may be gzipped.
package struct DataFile: Sendable {
    package let name: String
    package let data: DataSet
    /// The file's name as an identifier of the shell.
    package let collection: String
    /// The line of front matter that loads it, for a lab that has `attached`.
    package let frontMatter: String
    package let attached: AttachedFile
    /// The size of the collection that the file is a sample of.
    package let sizeBytes: Int64?

    package static let database: String = "test"
    package static let exportCommand: String =
        #"mongoexport --uri URI --collection NAME --query '{"$sampleRate": 0.01}' --out sample.json"#
    package static let tooLarge: DataProblem = .tooLarge(
        "The file is larger than the limit of \(DataSet.maxExportBytes >> 20) MiB")

    /// - Parameter options: Further keys of an entry of `data`, such as `dates: day-first`.
    package init(name: String, bytes: [UInt8], options: String = "", sizeBytes: Int64? = nil) throws(DataProblem) {
        guard bytes.count <= DataSet.maxExportBytes else { throw Self.tooLarge }
        self.name = name
        let suffix = name.lowercased().split(separator: ".").last { $0 != "gz" } ?? ""
        let content = try FileContent.export(Self.decompressed(bytes), suffix: String(suffix))
        attached = AttachedFile(path: content.exportFormat == .csv ? "data.csv" : "data.json", content: content)
        let words = name.prefix { $0 != "." }.prefix(60).split { !$0.isASCII || !$0.isLetter && !$0.isNumber }
        collection = (words.first?.first?.isLetter == true ? words : ["data"] + words).joined(separator: "_")
        let size = sizeBytes.map { "size: \($0)B" } ?? ""
        let keys = [
            "file: \(attached.path)", "into: \(Self.database).\(collection)", size, options.filter { !$0.isNewline },
        ]
        frontMatter = "data: [{ \(keys.filter { !$0.isEmpty }.joined(separator: ", ")) }]"
        let parsed = parseLab(
            text: Lab.freeSource(title: "Data", frontMatter: frontMatter, step: "Data"), path: "", attached: [attached])
        guard let entry = parsed.lab?.data.first, parsed.isPlayable else {
            throw DataProblem(
                "Invalid options for reading it: \(parsed.diagnostics.first?.message ?? options)",
                "Write them like `dates: day-first, missing: [NA]`")
        }
        data = try content.dataSet(entry.options).get()
        self.sizeBytes = entry.sizeBytes
        if let size = entry.sizeBytes { try data.check(standingFor: size) }
    }

    private static func decompressed(_ bytes: [UInt8]) throws(DataProblem) -> [UInt8] {
        guard bytes.starts(with: Gzip.signature) else { return bytes }
        do { return try Gzip.decompress(bytes, maxBytes: DataSet.maxExportBytes) } catch {
            guard case .damaged(let offset) = error else {
                throw DataProblem(tooLarge.message + " after decompression", tooLarge.remedy)
            }
            throw DataProblem("The gzip file is truncated or damaged at byte \(offset)", "Copy or export it again")
        }
    }

    /// The name without its extensions, which in a dump is that of the real collection.
    var stem: String {
        let parts = name.split(separator: ".").dropLast(name.hasSuffix(".gz") ? 2 : 1)
        return parts.isEmpty ? collection : parts.joined(separator: ".")
    }

    package var namespace: String { "\(Self.database).\(collection)" }

    package var weight: SampleWeight {
        guard let sizeBytes else { return SampleWeight() }
        return SampleWeight(documentSizes: data.documents.map(\.bytes.count), standingFor: sizeBytes)
    }

    package var loadedMessage: String {
        var message = "Loaded \(counted(data.documents.count, "document")) into \(namespace)."
        let weight = weight
        guard let sizeBytes, weight.isSample else { return message }
        message +=
            " They stand for \(Figure.bytes(sizeBytes)) in statistics, chunks, disks and durations. Queries and counts "
            + "see only the sample, and inserts are refused."
        guard weight.minRangeBytes > ClusterSettings.defaultRangeSizeBytes else { return message }
        return message
            + " With this sample, data moves in ranges of \(Figure.bytes(weight.minRangeBytes)) instead of "
            + "\(Figure.bytes(ClusterSettings.defaultRangeSizeBytes)), so only values above "
            + "\(Figure.bytes(2 * weight.minRangeBytes)) become jumbo chunks. A larger sample gives finer ranges."
    }

    package func load(into sandbox: inout Sandbox) throws(DataProblem) {
        try sandbox.load(data, into: namespace, sizeBytes: sizeBytes)
    }
}

extension DataProblem {
    /// The problem of a file that belongs to no lab.
    ///
    /// - Parameter optionsPlace: Where the user gives options for reading it, such as `--read`.
    package func text(file: String, optionsPlace: String) -> String {
        let start = "\(file)\(line.map { ", line \($0)" } ?? ""): \(message)."
        if isTooLarge { return "\(start) Export a sample: \(DataFile.exportCommand)" }
        return remedy.isEmpty || self == .noDocuments
            ? start : "\(start) \(remedy.replacingOccurrences(of: Self.entry, with: optionsPlace))."
    }
}
