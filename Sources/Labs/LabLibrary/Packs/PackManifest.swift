import Foundation
import LabEngine
import LabFormat
import SystemIO

/// The file that names a pack and states the version of its format.
struct PackManifest: Equatable {
    static let fileName = "shardlab-pack.json"
    private static let maxBytes = 64 << 10
    /// The format of packs from before 0.14.0.
    private static let legacyFormat = 1

    let name: String
    let requires: [String]
    let origin: LabOrigin

    /// A later format may have other keys, so only `format` is required.
    private struct Stored: Codable {
        var format: Int
        var name: String?
        var requires: [String]?
        var origin: LabOrigin?
    }

    var bytes: [UInt8] {
        var stored = Stored(format: Pack.formatVersion, name: name, requires: requires.isEmpty ? nil : requires)
        if origin.isLegacy {
            stored.format = Self.legacyFormat
        } else if origin != .release14 {
            stored.origin = origin
        }
        return Array((try? JSONEncoder.sorted(isIndented: true).encode(stored)) ?? Data()) + [UInt8(ascii: "\n")]
    }
}

extension PackManifest {
    init(bytes: [UInt8]) throws(PackProblem) {
        struct Version: Decodable { let format: Int }
        guard bytes.count <= Self.maxBytes, let version = try? JSONDecoder().decode(Version.self, from: Data(bytes))
        else { throw .invalidManifest }
        guard version.format <= Pack.formatVersion else { throw .newerFormat(version.format) }
        guard version.format > 0, let stored = try? JSONDecoder().decode(Stored.self, from: Data(bytes)),
            let name = stored.name
        else { throw .invalidManifest }
        let origin: LabOrigin = stored.format == Self.legacyFormat ? .before14 : stored.origin ?? .release14
        self.init(name: name, requires: stored.requires ?? [], origin: origin)
    }
}
