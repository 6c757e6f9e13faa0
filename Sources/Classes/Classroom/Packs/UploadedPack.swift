import LabEngine
package import LabFormat
import SQLDatabase
package import Storage

/// One version of a pack that an instructor has uploaded to a class.
package struct UploadedPack: Sendable, Hashable {
    package enum State: String, Sendable {
        /// Not all of its bytes are stored yet.
        case receiving
        /// Queued or being checked.
        case pending
        /// It has passed its check, but would close an assigned lab, so an instructor must confirm it.
        case unconfirmed
        /// Only its report is kept.
        case rejected
        /// The class's members have its labs.
        case current
        /// Replaced or removed, and kept for grading.
        case retired
    }

    package let id: Int64
    package let classID: ClassID
    /// The same for all of its versions.
    package let name: String
    package let fileName: String
    /// The unpacked size.
    package let sizeBytes: Int
    package let state: State
    /// In seconds since 1970.
    package let uploaded: Int64
    /// Nil until its check starts.
    package let progress: PackProgress?
    /// Nil until its check ends.
    package let report: PackReport?
    /// The release to which it was uploaded.
    package let origin: LabOrigin
    let digest: String
    /// The classes that its uploader was an instructor of.
    let uploaderClasses: Set<ClassID>

    init(_ row: Row) throws {
        id = try row.decode(forColumn: "id")
        classID = try row.decode(forColumn: "class")
        name = try row.decode(forColumn: "name")
        fileName = try row.decode(forColumn: "file_name")
        sizeBytes = try row.decode(forColumn: "size")
        state = State(rawValue: try row.decode(forColumn: "state")) ?? .rejected
        uploaded = try row.decode(forColumn: "uploaded")
        digest = try row.decode(forColumn: "digest")
        let classes: String = try row.decode(forColumn: "uploader_classes")
        uploaderClasses = Set(classes.split(separator: " ").compactMap { ClassID($0) })
        let texts: [String?] = [try row.decode(forColumn: "progress"), try row.decode(forColumn: "report")]
        progress = texts[0].flatMap { try? JSONLine.decode(PackProgress.self, from: $0) }
        report = texts[1].flatMap { try? JSONLine.decode(PackReport.self, from: $0) }
        let isLegacy: Bool = try row.decode(forColumn: "is_legacy")
        origin = isLegacy ? .before14 : (report ?? PackReport()).origin ?? .release14
    }

    /// Whether this accepted pack is a version of another: it has that name, or only labs and courses of that report.
    package func isVersion(ofPackNamed name: String, with other: PackReport) -> Bool {
        guard name != self.name else { return true }
        guard let report else { return false }
        return Set(report.labs).isSubset(of: other.labs) && Set(report.courses).isSubset(of: other.courses)
    }
}

/// The packs of a class at one time. Equal values imply equal contents, so it can be a cache key.
package struct ClassPacks: Sendable, Hashable, Codable {
    package struct Version: Sendable, Hashable, Codable {
        package let id: Int64
        /// The hash of its bytes, needed because an id may be reused after a backup is restored.
        package let digest: String
    }

    package let classID: ClassID
    /// In the order of their names.
    package let current: [Version]
    /// The id of the version that was accepted last, even if it has been removed.
    private let latest: Int64

    /// Nil if the class has never had a pack.
    init?(of classID: ClassID, _ db: Database) throws {
        let rows = try Row.fetchAll(
            db, sql: "SELECT id, digest, state FROM pack WHERE class = ? AND \(ClassStore.isAccepted) ORDER BY name",
            arguments: [classID])
        var (current, latest) = ([Version](), Int64(0))
        for row in rows {
            let version = Version(id: try row.decode(atIndex: 0), digest: try row.decode(atIndex: 1))
            latest = max(latest, version.id)
            if try row.decode(String.self, atIndex: 2) == UploadedPack.State.current.rawValue {
                current.append(version)
            }
        }
        if rows.isEmpty { return nil }
        (self.classID, self.current, self.latest) = (classID, current, latest)
    }
}
