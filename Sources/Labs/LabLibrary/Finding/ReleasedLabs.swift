import LabEngine
import LabFormat
import Synchronization
import SystemIO

/// The archived labs of an earlier release, which are unpacked on first use.
///
/// The archives before 0.7.0 have only the labs whose edition changed in the following release.
package final class ReleasedLabs: Sendable {
    package let version: String
    private let origin: LabOrigin
    private let unpacked = Mutex<LabsFolder?>(nil)

    fileprivate init(_ release: Release) {
        version = release.version
        origin = LabOrigin(rawValue: release.behaviour)
    }

    package var labs: LabsFolder {
        unpacked.withLock { unpacked in
            if let unpacked { return unpacked }
            let name = "released/\(version)"
            guard let tar = BundledFiles.bytes(name + ".tar.gz").flatMap({ try? Gzip.decompress($0) }) else {
                preconditionFailure("The archive of \(version) is missing or damaged.")
            }
            let folder = LabsFolder(name: name, files: Self.files(inTar: tar), origin: .bundled, labOrigin: origin)
            unpacked = folder
            return folder
        }
    }

    /// Reads the ustar format as `.ci/archive-labs` writes it, with regular files only.
    private static func files(inTar tar: [UInt8]) -> [String: [UInt8]] {
        let blockSize = 512
        var files: [String: [UInt8]] = [:]
        var header = 0
        func field(at offset: Int, length: Int) -> String {
            String(decoding: tar[(header + offset)...].prefix(length).prefix { $0 != 0 }, as: UTF8.self)
        }
        // The archive ends with blocks of zeros.
        while let size = Int(field(at: 124, length: 12), radix: 8) {
            let (prefix, name) = (field(at: 345, length: 155), field(at: 0, length: 100))
            let start = header + blockSize
            files[prefix.isEmpty ? name : "\(prefix)/\(name)"] = Array(tar[start..<start + size])
            header = start + (size + blockSize - 1) / blockSize * blockSize
        }
        return files
    }
}

extension LabsFolder {
    /// The latest release comes first.
    package static let released: [ReleasedLabs] = Release.earlier.reversed().map(ReleasedLabs.init)

    /// Nil if the version is not an earlier release.
    package static func released(version: String) -> LabsFolder? { released.first { $0.version == version }?.labs }
}
