package import BSON
package import QueryLanguage
package import SimKernel

/// A batch of a load's writes that is waiting for its write concern.
package struct LoadWrite: Sendable, Hashable {
    private(set) var places: [Place] = []
    /// Documents that were rolled back; reported when all shards are done.
    private var lost: Int64 = 0
    package let concern: WriteConcern
    /// When the client gives up waiting, by the concern's wtimeout.
    private let deadline: Micros?

    struct Place: Sendable, Hashable {
        var written: OperationContext.Written
        /// Documents of the batch on this shard.
        var count: Int64
        /// When the shard was first seen without a primary; nil while it has one.
        var withoutPrimarySince: Micros?
    }

    package enum Outcome: Sendable {
        case acknowledged
        case pending
        /// This many documents were rolled back before they were acknowledged.
        case lost(Int64)
        case failed(CommandError)
    }

    package init(_ concern: WriteConcern, at time: Micros) {
        self.concern = concern
        deadline = concern.timeout.map { time + $0 }
    }

    package mutating func add(_ result: BulkResult) {
        for written in result.written {
            let count = result.perShard.first { $0.shard == written.shard }?.count ?? 0
            if let place = places.firstIndex(where: { $0.written.shard == written.shard }) {
                places[place].written = written
                places[place].count += count
            } else {
                places.append(Place(written: written, count: count))
            }
        }
    }

    package func journalDelay(in cluster: borrowing Cluster) -> Micros {
        var delay: Micros = 0
        for place in places { delay = max(delay, cluster.journalDelay(of: place.written, concern)) }
        return delay
    }

    /// The shards on which the batch is waiting for replication or for a slow journal.
    package func waitingShards(in cluster: Cluster) -> [ShardID] {
        places.filter { place in
            if case .pending = cluster.outcome(of: place, concern) { return true }
            return cluster.journalDelay(of: place.written, concern) > 0
        }.map(\.written.shard)
    }

    /// As on a server, a batch that needs the journal does not wait for its commit interval.
    package func flushJournals(in cluster: inout Cluster) {
        for place in places.map(\.written) where cluster[place.shard].replicaSet.isDisturbed {
            guard cluster[place.shard, place.member].durable < place.point else { continue }
            if cluster.needsJournal(concern, on: place.shard) {
                cluster.flushJournal(of: place.member, on: place.shard)
            }
        }
    }

    /// Checks the write concern. After a failover the new primary's history shows whether the batch was rolled back.
    package mutating func poll(in cluster: Cluster) -> Outcome {
        if concern.isUnacknowledged { return .acknowledged }
        var left: [Place] = []
        for var place in places {
            switch cluster.outcome(of: place, concern) {
            case .acknowledged: continue
            case .failed(let error) where !error.isRetryable: return .failed(error)
            case .failed(let error):
                let shard = place.written.shard
                if let primary = cluster.actingPrimary(of: shard) {
                    guard cluster[shard].history.contains(place.written.point) else {
                        lost += place.count
                        continue
                    }
                    place.written = OperationContext.Written(shard: shard, member: primary, point: place.written.point)
                    place.withoutPrimarySince = nil
                } else if let since = place.withoutPrimarySince, cluster.now - since >= Self.selection {
                    return .failed(error)
                } else {
                    place.withoutPrimarySince = place.withoutPrimarySince ?? cluster.now
                }
            case .pending: break
            }
            left.append(place)
        }
        places = left
        if places.isEmpty { return lost > 0 ? .lost(lost) : .acknowledged }
        if let deadline, deadline <= cluster.now {
            return .failed(CommandError(.writeConcernFailed, "waiting for replication timed out"))
        }
        return .pending
    }

    /// A driver's serverSelectionTimeoutMS.
    private static let selection: Micros = .seconds(30)
}

extension Cluster {
    fileprivate func outcome(of place: LoadWrite.Place, _ concern: WriteConcern) -> WriteOutcome {
        guard self[place.written.shard].replicaSet.isDisturbed else {
            let isThere = self[place.written.shard].history.contains(place.written.point)
            return isThere ? .acknowledged : .failed(Self.steppedDownWhileWaiting)
        }
        return outcome(
            of: PendingWrite(
                reply: [:], ready: now, written: [place.written], concern: concern, deadline: nil,
                limit: .acknowledgement, node: .router(0), isRead: false))
    }

    fileprivate func actingPrimary(of shard: ShardID) -> Int? {
        hasActingPrimary(shard) ? self[shard].acting : nil
    }
}

extension WriteConcern {
    /// `{w: 0}`.
    package var isUnacknowledged: Bool { acknowledgement == .nodes(0) && journal != true }

    /// The `writeConcern` option of a client's operations.
    ///
    /// - Throws: FailedToParse (9), TypeMismatch (14), IDLUnknownField (40415).
    package init(client document: BSONDocument) throws(CommandError) { try self.init(document) }
}

extension CommandError {
    /// Whether a driver retries a write after this error.
    fileprivate var isRetryable: Bool { RetryableErrors.driverCodes.contains(code) }
}
