import BSON
import DataFiles
import LabSandbox
import QueryLanguage
import ShardCluster
import ShardStorage
import Synchronization

extension Sandbox {
    private static let maxBatchDocuments = 1_000
    private static let maxBatchBytes = 4 << 20

    /// Inserts the documents in batches, as mongoimport does, so they take virtual time and appear in the oplog.
    ///
    /// - Parameter sizeBytes: The size of the collection that the documents are a sample of.
    mutating func load(_ data: DataSet, into name: String, sizeBytes: Int64?) throws(DataProblem) {
        if let sizeBytes { try data.check(standingFor: sizeBytes) }
        let namespace: Namespace
        do {
            namespace = try Namespace(parsing: name)
        } catch {
            throw DataProblem(error.message, "Correct `into`")
        }
        let originals = Originals(data.documents)
        let sharing = DocumentSharing { originals.next(equalTo: $0) }
        var start = 0
        while start < data.documents.count {
            let batch = Self.batch(of: data.documents, from: start)
            var command = BSONBuilder(reservingCapacity: batch.reduce(300) { $0 + $1.bytes.count + 6 })
            command.append("insert", namespace.collection)
            command.append("documents", batch)
            let insert = command.finished()
            let reply = DocumentSharing.$current.withValue(sharing) { run(insert, database: namespace.database) }
            let writeError: BSONDocument? = reply["writeErrors"]?.array?.first?.document
            if writeError != nil || reply["ok"]?.double != 1 {
                let line: Int? = writeError?["index"]?.int64.map { data.lines[start + Int($0)] }
                let message: String = (writeError ?? reply)["errmsg"]?.string ?? ""
                throw DataProblem(line: line, "Cannot insert into \(name): \(message)", "")
            }
            start += batch.count
        }
        guard let sizeBytes else { return }
        do { try weigh(namespace, as: sizeBytes) } catch { throw DataProblem(error.message, "Correct `size`") }
    }

    private static func batch(of documents: [BSONDocument], from start: Int) -> [BSONDocument] {
        var (end, bytes) = (start, 0)
        repeat {
            bytes += documents[end].bytes.count
            end += 1
        } while end < min(documents.count, start + maxBatchDocuments)
            && bytes + documents[end].bytes.count <= maxBatchBytes
        return Array(documents[start..<end])
    }
}

/// Replaces the copies that an insert command decodes by the documents of the data set, which all learners share.
private final class Originals: Sendable {
    private let documents: [BSONDocument]
    private let position = Atomic(0)

    init(_ documents: [BSONDocument]) { self.documents = documents }

    func next(equalTo copy: BSONDocument) -> BSONDocument {
        let index = position.load(ordering: .relaxed)
        guard index < documents.count, documents[index] == copy else { return copy }
        position.store(index + 1, ordering: .relaxed)
        return documents[index]
    }
}
