package import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// An element of `cluster.migrations()`.
    package func document(of record: MigrationRecord) -> BSONDocument {
        var document: BSONDocument = [
            "ns": .string(record.namespace.text), "from": .string(self[record.from].name),
            "to": .string(self[record.to].name),
            "min": .document(record.range.min.document), "max": .document(record.range.max.document),
            "documents": .int64(Int64(record.documents)), "bytes": .int64(record.bytes),
            "start": .date(VirtualDate.ms(record.start)), "end": .date(VirtualDate.ms(record.end)),
        ]
        switch record.outcome {
        case .committed: document.append("state", "committed")
        case .failed(let error):
            document.append("state", "failed")
            document.append("error", .string(error.message))
        }
        return document
    }
}
