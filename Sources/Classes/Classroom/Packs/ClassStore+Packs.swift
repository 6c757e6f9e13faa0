import Foundation
import Hashing
import LabLibrary
import SQLDatabase
package import Storage
import Synchronization

/// Reading, adding and removing the packs of a class.
extension ClassStore {
    package static let maxPacks = 20
    /// The limit for all versions of a class's packs together.
    package static let maxPackStorageBytes = 200 << 20
    private static let partBytes = 1 << 20
    /// A small upload can unpack to the limit of a pack, so only one is unpacked at a time.
    private static let unpacking = Mutex<Void>(())

    /// The condition for versions that have passed their check.
    static let isAccepted = "state IN ('current', 'retired')"

    /// All versions, oldest first.
    package func packs(in classID: ClassID) throws(StoreError) -> [UploadedPack] {
        try progress.read { db in try Self.packs(where: "class = ? AND state <> 'receiving'", [classID], db) }
    }

    package func pack(_ id: Int64, in classID: ClassID) throws(StoreError) -> UploadedPack? {
        try progress.read { db in
            try Self.packs(where: "id = ? AND class = ? AND state <> 'receiving'", [id, classID], db).first
        }
    }

    /// Nil if the class has never had a pack.
    package func classPacks(of classID: ClassID) throws(StoreError) -> ClassPacks? {
        try progress.read { db in try ClassPacks(of: classID, db) }
    }

    /// Empty for a version that was rejected or deleted.
    package func content(ofPack id: Int64) throws(StoreError) -> [UInt8] {
        var bytes: [UInt8] = []
        for number in 0... {
            let part = try progress.read { db in
                try Data.fetchOne(
                    db, sql: "SELECT bytes FROM pack_part WHERE pack = ? AND n = ?", arguments: [id, number])
            }
            guard let part else { break }
            bytes += part
        }
        return bytes
    }

    /// Stores a pack and queues it for its check. It replaces the class's last upload that was not accepted.
    ///
    /// - Parameter taught: The classes that the uploader is an instructor of.
    /// - Returns: Its id, or that of the current version if that has the same bytes.
    /// - Throws: `PlainError` if it is not a pack, and `StoreError.rejected` at one of the class's limits.
    package func addPack(
        _ bytes: [UInt8], fileName: String, to classID: ClassID, taught: [ClassID], clock: Int64
    ) throws -> Int64 {
        let (name, size): (String, Int) = try Self.unpacking.withLock { _ in
            let pack = try Pack(bytes: bytes, fileName: fileName)
            // The unpacked size counts, because a server holds the files in memory.
            return (pack.name, max(bytes.count, pack.files.values.reduce(0) { $0 + $1.count }))
        }
        let digest = Data(HashFunction.sha256.hash(bytes).bytes).base64EncodedString()
        let (id, isNew) = try progress.write { db -> (Int64, Bool) in
            try db.execute(
                sql: "DELETE FROM pack WHERE class = ? AND state IN ('receiving', 'unconfirmed', 'rejected')",
                arguments: [classID])
            let known = try Self.packs(where: "class = ?", [classID], db)
            if let same = known.first(where: { $0.digest == digest && $0.state != .retired }) {
                return (same.id, false)
            }
            try Self.checkLimits(adding: size, named: name, to: known, db)
            let id = try Int64.fetchAll(
                db,
                sql: """
                    INSERT INTO pack (class, name, file_name, digest, size, state, uploader_classes, uploaded)
                    VALUES (?, ?, ?, ?, ?, 'receiving', ?, ?) RETURNING id
                    """,
                arguments: [
                    classID, name, fileName, digest, size, taught.map(String.init).joined(separator: " "), clock,
                ])
            return (id[0], true)
        }
        if isNew { try addParts(bytes, to: id) }
        return id
    }

    private func addParts(_ bytes: [UInt8], to id: Int64) throws(StoreError) {
        for (number, start) in stride(from: 0, to: bytes.count, by: Self.partBytes).enumerated() {
            let end = min(start + Self.partBytes, bytes.count)
            try progress.write { db in
                try db.execute(
                    sql: "INSERT INTO pack_part (pack, n, bytes) SELECT id, ?, ? FROM pack WHERE id = ?",
                    arguments: [number, Data(bytes[start..<end]), id])
                guard db.changesCount == 1 else {
                    throw StoreError.rejected("Another pack was uploaded at the same time. Upload yours again.")
                }
                guard end == bytes.count else { return }
                try db.execute(sql: "UPDATE pack SET state = 'pending' WHERE id = ?", arguments: [id])
            }
        }
    }

    /// Takes a current version's labs away from the class, or deletes an upload that was not accepted.
    package func removePack(_ id: Int64, clock: Int64) throws(StoreError) {
        try progress.write { db in
            try db.execute(sql: "DELETE FROM pack WHERE id = ? AND NOT \(Self.isAccepted)", arguments: [id])
            for pack in try Self.packs(where: "id = ? AND state = 'current'", [id], db) {
                try Self.retire(pack, keeping: [], clock: clock, db)
                try DataStore.markSchedulesChanged(of: pack.classID, db)
            }
        }
    }

    static func packs(where condition: String, _ arguments: StatementArguments, _ db: Database) throws -> [UploadedPack]
    {
        try Row.fetchAll(db, sql: "SELECT * FROM pack WHERE \(condition) ORDER BY id", arguments: arguments)
            .map(UploadedPack.init)
    }
}
