import BSON
import QueryLanguage
package import SimKernel

/// The last insert and the last query that the shell or a driver sent through a router, and the last find on any node.
///
/// Only scenes read this, so it is not part of any hash.
package struct ShellRequests: Sendable {
    struct Insert: Sendable {
        let table: RoutingTable
        let time: Micros
        /// When the reply arrives.
        let end: Micros
        /// Documents by shard slot.
        let written: [Int]
        /// The shard keys of evenly spaced documents.
        let sample: [KeyString]
    }

    struct Query: Sendable {
        let namespace: Namespace
        let time: Micros
        let definition: CommandDefinition
        let command: BSONDocument

        /// Extracted on demand, because most queries are never drawn.
        var filter: BSONDocument { definition.target?.documents(in: command).first ?? [:] }
    }

    struct Find: Sendable {
        let database: String
        let command: BSONDocument
        let node: NodeAddress
        let time: Micros

        /// Where the collection's name begins in the command's bytes. Decoding it would allocate for every find.
        static let nameOffset: Int = 14
    }

    var find: Find?
    var insert: Insert?
    var query: Query?
    var unshardedInsert: (namespace: Namespace, time: Micros)?
    /// Set if the last of these requests was an insert that failed.
    var refusal: (namespace: Namespace, time: Micros, code: Int64?)?

    static let sampleSize = 60
    /// Larger keys and filters are not recorded.
    static let maxBytes = 1_024
}

extension Cluster {
    package func lastUnshardedInsert(into name: Namespace, since start: Micros) -> Micros? {
        shellRequests.unshardedInsert.flatMap { $0.namespace == name && $0.time >= start ? $0.time : nil }
    }

    mutating func noteInsert(
        _ documents: [BSONDocument], into name: Namespace, _ route: WriteRoute, _ batch: WriteBatch
    ) {
        shellRequests.refusal = nil
        guard case .sharded(let table) = route, batch.errors.isEmpty else {
            shellRequests.insert = nil
            if case .sharded(let table) = route {
                shellRequests.query = nil
                shellRequests.refusal = (table.namespace, now, batch.errors[0].document?["code"]?.int64)
            } else {
                shellRequests.unshardedInsert = (name, now)
            }
            return
        }
        let count = min(documents.count, ShellRequests.sampleSize)
        // An offset within each stride keeps the sample from following a period of the data, such as `i % 4`.
        // Multiples of the golden ratio have no short period of their own.
        let stride = documents.count / max(count, 1)
        let keys = (0..<count).compactMap { place -> KeyString? in
            let offset = place * 618 % 1_000 * stride / 1_000
            let key = try? table.pattern.key(of: documents[place * documents.count / count + offset])
            return key.flatMap { $0.bytes.count <= ShellRequests.maxBytes ? $0 : nil }
        }
        shellRequests.insert = ShellRequests.Insert(
            table: table, time: now, end: now + batch.latency, written: batch.written, sample: keys)
    }

    /// Records the filter of a read, or of the read that `explain` describes.
    mutating func noteQuery(_ request: CommandRequest) {
        noteFind(request)
        if request.definition?.traits.contains(.changesDocuments) == true, request.name != "insert" {
            shellRequests.refusal = nil
            // The documents that the last insert or query used may be gone.
            let name = request.target.string.map { Namespace(request.database, $0) }
            if name == nil || shellRequests.insert?.table.namespace == name { shellRequests.insert = nil }
            if name == nil || shellRequests.query?.namespace == name { shellRequests.query = nil }
        }
        guard request.isOnRouter, request.document.bytes.count <= ShellRequests.maxBytes else { return }
        if request.definition?.target != nil {
            noteRead(request)
        } else if request.name == "explain", let inner = request.target.document, let name = inner.firstKey {
            noteRead(CommandRequest(calledAs: name, document: inner, database: request.database, node: request.node))
        }
    }

    /// Leaves out internal collections, which helpers such as `sh.status` read.
    private mutating func noteFind(_ request: CommandRequest) {
        let isFind = request.calledAs == "find"
        let command = isFind ? request.document : request.calledAs == "explain" ? request.target.document : nil
        guard let command, isFind || command.firstKey == "find",
            !command.bytes.dropFirst(ShellRequests.Find.nameOffset).starts(with: "system.".utf8),
            request.database != "config", request.database != "local"
        else { return }
        shellRequests.find = ShellRequests.Find(
            database: request.database, command: command, node: request.node, time: now)
    }

    private mutating func noteRead(_ read: CommandRequest) {
        guard let definition = read.definition, !definition.isWrite, let collection = read.target.string else { return }
        let name = Namespace(read.database, collection)
        guard definition.target != nil, catalog.collections.contains(name) else { return }
        shellRequests.refusal = nil
        shellRequests.query = ShellRequests.Query(
            namespace: name, time: now, definition: definition, command: read.document)
    }
}
