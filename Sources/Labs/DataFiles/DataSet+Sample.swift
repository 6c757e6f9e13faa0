import BSON
import Wording

/// A file whose documents are a sample of a larger collection.
extension DataSet {
    /// The end of a remedy, where a size is optional.
    package static let sizeAlternative: String = ", or omit the size"
    /// With fewer, chance would decide the sizes of the shards.
    package static let minSampleDocuments: Int = 2_000
    package static let maxSizeBytes: Int64 = 100 << 40

    /// Checks that the documents can stand for a collection of this size.
    package func check(standingFor sizeBytes: Int64) throws(DataProblem) {
        guard documents.count >= Self.minSampleDocuments else {
            throw DataProblem(
                "A sample of \(counted(documents.count, "document")) is too small to stand for \(Figure.bytes(sizeBytes))",
                "Export at least \(counted(Self.minSampleDocuments, "document"))\(Self.sizeAlternative)")
        }
        let own = Int64(documents.reduce(0) { $0 + $1.bytes.count })
        guard sizeBytes >= own else {
            throw DataProblem(
                "The size of \(Figure.bytes(sizeBytes)) is less than the \(Figure.bytes(own)) of the file's own documents",
                "Give the size of the whole collection, which is `size` in its stats()\(Self.sizeAlternative)")
        }
        guard sizeBytes <= Self.maxSizeBytes else {
            throw DataProblem(
                "A sample can stand for at most \(Figure.bytes(Self.maxSizeBytes))", "Give a smaller size")
        }
    }
}
