package import BSON
import SimKernel

extension Cluster {
    /// All rollbacks by shard, the oldest first, each with the rollback file of every collection.
    package var rollbackDocuments: [BSONDocument] {
        shards.flatMap { shard in shard.rollbacks.map(document) }
    }

    private func document(of record: RollbackRecord) -> BSONDocument {
        [
            "shard": .string(self[record.shard].name), "host": .string(record.host),
            "at": .date(VirtualDate.ms(record.at)), "commonPoint": .document(record.commonPoint.document),
            "entries": .integer(record.entries), "documents": .int64(record.files.reduce(0) { $0 + $1.count }),
            "files": .array(record.files.map { .document(document(of: $0, at: record.at)) }),
        ]
    }

    private func document(of file: RollbackRecord.File, at time: Int64) -> BSONDocument {
        let folder = BSONBinary(subtype: 4, bytes: file.uuid)
        let seconds = VirtualDate.ms(time)
        return [
            "ns": .string(file.namespace.text),
            "path": .string("rollback/\(folder.uuidText ?? file.namespace.text)/removed.\(seconds).bson"),
            "documents": .int64(file.count), "kept": .array(file.documents.map(BSONValue.document)),
        ]
    }
}
