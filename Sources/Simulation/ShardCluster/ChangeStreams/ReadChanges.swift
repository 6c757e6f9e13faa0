import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// Adds a stream's next events to a batch, and moves its position past them and past those that were filtered out.
    mutating func read(_ stream: inout ChangeStream, into batch: inout TailBatch) throws(CommandError) {
        try updateSources(of: &stream)
        var entries = try committedEntries(for: stream)
        var lookup = UpdateLookup(stream)
        while let entry = entries.next() {
            guard stream.mayShow(entry) else { continue }
            var number = entry.optime.timestamp == stream.position.time ? max(1, stream.position.number) : 1
            while let event = entry.event(number) {
                number += 1
                guard stream.shows(event) else { continue }
                if stream.position < event.token {
                    guard try batch.examineNext() else { return }
                    let document = try event.document(stream.options) { lookup.document(of: event, in: self) }
                    guard try stream.add(document, event.token, to: &batch) else { return }
                }
                guard let kind = event.record.definition?.kind, stream.scope.isInvalidated(by: kind) else { continue }
                let last = event.invalidation
                guard stream.position < last.token else { continue }
                batch.isLast = try stream.add(last.header("invalidate"), last.token, to: &batch)
                return
            }
        }
        stream.position = max(stream.position, .after(entries.end))
    }

    /// Checks the members that a stream reads, and adds those of new shards.
    private mutating func updateSources(of stream: inout ChangeStream) throws(CommandError) {
        for source in stream.sources where self[source.shard].state != .removed {
            try requireAvailable(source, for: stream.node)
        }
        let shards = try watchedShards(from: stream.node)
        guard shards.count > stream.sources.count else { return }
        for shard in shards where !stream.sources.contains(where: { $0.shard == shard }) {
            guard let member = select(stream.preference, on: shard, for: stream.node) else {
                throw Self.noMember(stream.preference, in: self[shard].replicaSet.name)
            }
            stream.sources.append(TailSource(member, of: self[shard]))
        }
    }
}

extension ChangeStream {
    /// Passes an event through the stages; false if the batch has no room for all of the result.
    fileprivate mutating func add(
        _ event: BSONDocument, _ token: ResumeToken, to batch: inout TailBatch
    ) throws(CommandError) -> Bool {
        for result in try stages.results(of: event, token) where position < result.token {
            guard batch.append(result.document) else { return false }
            position = result.token
        }
        position = token
        return true
    }
}

/// Finds the newest majority-committed versions of documents, for `fullDocument: "updateLookup"`.
private struct UpdateLookup {
    private let sources: [TailSource]
    private let isRouted: Bool
    /// The collection of the previous event, cached because reconstructing it at a commit point is expensive.
    private var cached: (namespace: String, source: ReadSource)?

    init(_ stream: ChangeStream) {
        sources = stream.sources
        isRouted = stream.isRouted
    }

    /// Nil if the document was deleted or no longer has the event's shard key.
    mutating func document(of event: ChangeEvent, in cluster: Cluster) -> BSONDocument? {
        if cached?.namespace != event.namespace { cached = (event.namespace, source(event.namespace, cluster)) }
        let key = event.documentKey
        guard let source = cached?.source, let id = key["_id"] else { return nil }
        for part in source.parts {
            guard let document = part.stored.document(withID: id), !source.isOrphan(document, in: part) else {
                continue
            }
            let hasKey = key.allSatisfy {
                BSONValue.compare(document.value(at: FieldPath($0.key).parts) ?? .null, $0.value) == 0
            }
            if hasKey { return document }
        }
        return nil
    }

    private func source(_ namespace: String, _ cluster: Cluster) -> ReadSource {
        guard let name = try? Namespace(parsing: namespace) else { return .empty }
        let parts = sources.compactMap { source -> ReadSource.Part? in
            let shard = source.shard
            guard cluster[shard].state != .removed,
                let stored = cluster[shard].collection(name, of: source.member, at: cluster.committedPoint(at: source))
            else { return nil }
            return ReadSource.Part(
                shard: shard, stored: stored, hidden: isRouted ? cluster.hiddenRanges(of: name, on: shard) : nil)
        }
        return ReadSource(parts: parts, pattern: cluster.catalog.collections.read(name) { $0.pattern })
    }
}
