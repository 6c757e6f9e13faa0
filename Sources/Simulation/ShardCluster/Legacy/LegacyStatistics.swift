import BSON

extension Cluster {
    /// A shard's part of dbStats without `reportsSizesLikeServer`.
    func legacyShardStatistics(_ report: BSONDocument) -> BSONDocument {
        BSONDocument(
            ["objects", "dataSize", "indexes", "indexSize", "totalSize"].map { (key: String) -> (String, BSONValue) in
                let value = report[key] ?? .null
                let isTruncated = key.hasSuffix("Size") && !rules.typesNumbersLikeServer
                return (key, isTruncated ? .int64(Int64(value.double ?? 0)) : value)
            })
    }
}
