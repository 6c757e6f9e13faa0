import Hashing
import LabEngine
import SQLDatabase
package import Storage

/// A class and its settings.
package struct LabClass: Sendable, Hashable {
    /// Who may join.
    package enum Admission: String, Sendable, CaseIterable {
        /// Everybody who can reach the server.
        case open
        /// Everybody who has the join code.
        case code
        case closed
    }

    package let id: ClassID
    package var name: String
    package var code: JoinCode
    package var admission: Admission
    /// Whether learners see only their assignments, and cannot practise the other bundled labs.
    package var hidesBundledLabs: Bool
    /// Whether uploaded work counts if its seed does not come from this class.
    package var countsHomeWork: Bool
    /// An IANA name. Deadlines are entered and shown in it.
    package var timeZone: String
    /// When an instructor ended it, in seconds since 1970.
    package internal(set) var ended: Int64?
    /// Whether new assignments follow the due dates of a platform. Classes from Open edX, and from releases that
    /// ignored those dates, do not.
    package internal(set) var adoptsDates: Bool
    /// Its course on a platform looks like a copy, so learners wait until an instructor has chosen its rules.
    package internal(set) var awaitsRules: Bool
    /// In seconds since 1970.
    package let created: Int64
    /// Its deletion is running, or was interrupted. Such a class has also ended.
    package internal(set) var isBeingDeleted: Bool
    private let secret: String
    /// When a release up to 0.14.0 ended it.
    private let legacyEnded: Int64?

    /// False if a release up to 0.14.0 ended it, whose grades stay as they were.
    package var endClosesOpenLabs: Bool { ended != legacyEnded }

    /// Stored in place of the admission, where every release reads it as `closed`.
    private static let deletionMark = "deleting"

    var storedAdmission: String { isBeingDeleted && ended != nil ? Self.deletionMark : admission.rawValue }

    init(_ row: Row) throws {
        id = try row.decode(forColumn: "id")
        name = try row.decode(forColumn: "name")
        code = JoinCode(try row.decode(forColumn: "code"))
        admission = Admission(rawValue: try row.decode(forColumn: "admission")) ?? .closed
        isBeingDeleted = try row.decode(String.self, forColumn: "admission") == Self.deletionMark
        hidesBundledLabs = try row.decode(forColumn: "hides_bundled_labs")
        countsHomeWork = try row.decode(forColumn: "counts_home_work")
        timeZone = try row.decode(forColumn: "time_zone")
        (ended, adoptsDates) = (try row.decode(forColumn: "ended"), try row.decode(forColumn: "adopts_dates"))
        awaitsRules = try row.decode(forColumn: "awaits_rules")
        created = try row.decode(forColumn: "created")
        secret = try row.decode(forColumn: "secret")
        legacyEnded = try row.decode(forColumn: "legacy_ended")
    }

    /// Salts the seeds of a learner's new attempts, so that playing under the same name elsewhere reveals nothing.
    package func salt(learner: String, lab: String) -> String {
        let code = Array("\(lab)\n\(learner)".utf8).withUnsafeBytes {
            MessageAuthentication(.sha256, key: Array(secret.utf8)).code(of: $0)
        }
        return Hex64(code.bytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }).description
    }
}
