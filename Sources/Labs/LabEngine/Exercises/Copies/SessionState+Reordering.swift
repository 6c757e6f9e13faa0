import BSON
import LabSandbox
import LabShell
import ShardCluster

extension SessionState {
    static let maxReorderedDocuments: Int = 10_000
    private static let insertBatchSize: Int = 100

    /// Stores each collection's documents again: reversed, and then shuffled this many times.
    ///
    /// A collection stays as it is if it is large, or refuses a write.
    package mutating func reorderDocuments(shuffles: Int, in collections: [String]? = nil) {
        for name in CollectionContents.names(in: sandbox.cluster) where collections?.contains(name.collection) ?? true {
            let contents = CollectionContents(name, in: sandbox.cluster)
            guard let stored = contents.documents(max: Self.maxReorderedDocuments), stored.count > 1 else { continue }
            var documents = stored.reversed().map(BSONValue.document)
            for _ in 0..<shuffles {
                let ranks = documents.map { _ in checker.random.nextFraction() }
                documents = documents.indices.sorted { ranks[$0] < ranks[$1] }.map { documents[$0] }
            }
            let collection = BSONValue.string(name.collection)
            var commands: [BSONDocument] = [["delete": collection, "deletes": [["q": [:], "limit": 0]]]]
            for start in stride(from: 0, to: documents.count, by: Self.insertBatchSize) {
                let batch = Array(documents[start...].prefix(Self.insertBatchSize))
                commands.append(["insert": collection, "documents": .array(batch), "bypassDocumentValidation": true])
            }
            var copy = sandbox
            let succeeded = commands.allSatisfy { command in
                let reply = copy.run(command, database: name.database)
                return reply["ok"]?.truthy == true && !reply.contains("writeErrors")
            }
            if succeeded { sandbox = copy }
        }
    }
}
