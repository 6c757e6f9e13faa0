import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// Statistics of the config database's collections, which store no indexes.
extension Cluster {
    private func configView(named name: Namespace) -> ConfigView? {
        name.database == "config" ? ConfigView(rawValue: name.collection) : nil
    }

    /// The result of `$collStats`; nil for a collection of another database.
    func configStatistics(of name: Namespace, _ fields: CommandArguments, scale: Int64) -> BSONDocument? {
        guard let view = configView(named: name), let documents = configDocuments(name.collection) else { return nil }
        var entry: BSONDocument = ["ns": .string(name.text), "shard": "config", "host": .string(host(of: .config))]
        entry.append("localTime", .date(VirtualDate.ms(now)))
        if fields["storageStats"] != nil {
            let bytes: Int = documents.reduce(0) { $0 + $1.bytes.count }
            let size: BSONValue = .integer(Int64(bytes) / scale)
            let indexSizes = BSONDocument(view.indexes.map { ($0.name, BSONValue.int32(0)) })
            let figures: BSONDocument = [
                "size": size, "count": .integer(documents.count),
                "avgObjSize": .integer(bytes / max(documents.count, 1)), "numOrphanDocs": 0, "storageSize": size,
                "capped": false, "nindexes": .integer(view.indexes.count), "totalIndexSize": 0,
                "indexSizes": .document(indexSizes), "totalSize": size, "scaleFactor": .integer(scale),
            ]
            entry.append("storageStats", .document(figures))
        }
        if fields["count"] != nil { entry.append("count", .integer(documents.count)) }
        return entry
    }

    /// The results of `$indexStats`; nil for a collection of another database.
    func configIndexStatistics(of name: Namespace) -> [BSONDocument]? {
        configView(named: name)?.indexes.map { (spec: IndexSpec) -> BSONDocument in
            [
                "name": .string(spec.name), "key": .document(spec.key), "host": .string(host(of: .config)),
                "accesses": ["ops": .int64(0), "since": .date(VirtualDate.ms(0))], "shard": "config",
                "spec": .document(spec.document),
            ]
        }
    }
}
