package import BSON
package import QueryLanguage
package import ShardStorage
package import SimKernel

/// Loads send no find commands, so they report their reads to the cluster's statistics.
extension Cluster {
    /// The time from a load's client to a shard's primary and back.
    package func loadRoundTrip(to shard: ShardID) -> Result<Micros, CommandError> {
        let (set, sender) = (SetRef.shard(shard), sender(of: defaultNode))
        guard isResponsive(sender) else { return .failure(.hostUnreachable("The router does not answer.")) }
        guard let member = primary(of: set, seenBy: sender) else {
            return .failure(Self.noMember(.primary, in: self[shard].replicaSet.name))
        }
        return .success(max(DocumentCosts.read([]), 2 * pathDelay(from: sender, to: .member(set, member))))
    }

    package mutating func countLoadReads(_ count: Int, on shard: ShardID, keys: Int, documents: Int) {
        guard let process = countingProcess(at: .primary(shard)) else { return }
        operationCounters.add(count, .query, to: process)
        operationCounters.add(keys, .scanned, to: process)
        operationCounters.add(documents, .scannedObjects, to: process)
    }

    package mutating func countLoadReads(_ count: Int, ofIndex index: String, of name: Namespace, on shard: ShardID) {
        guard shards.indices.contains(shard.slot) else { return }
        changeUse(ofIndex: index, of: name, on: shard) { $0.count += Int64(count) }
    }

    /// Counts reads on the router, and offers them to the query sampler.
    ///
    /// - Parameter filter: Draws the filter of one of them.
    package mutating func countRoutedLoadReads(_ count: Int, of name: Namespace, filter: () -> BSONDocument) {
        if case .router = defaultNode, let process = countingProcess(at: defaultNode) {
            operationCounters.add(count, .query, to: process)
        }
        _ = querySamplers.update(name) { [now] sampler in
            for _ in 0..<min(count, Int(QuerySampler.highestRate)) where sampler.admit(at: now) {
                sampler.add("find", ["filter": .document(filter()), "collation": [:]])
            }
        }
    }

    /// The index that a batch's reads by this field use.
    package func index(startingWith field: String, of name: Namespace, on shard: ShardID) -> IndexSpec? {
        shards[shard.slot].collections[name]?.indexes.first { $0.key.firstKey == field && !$0.hidden }
    }
}
