import BSON
import QueryLanguage
import ShardCluster
import SimKernel

/// The steps of a probe's operation that differ for an application.
extension Platform {
    /// A write is checked when it is acknowledged, and again after this time, in which a rollback may undo it.
    private static let recheckDelay: Micros = .seconds(30)

    /// Sends a request at its new rate, starting after a random part of its period.
    mutating func setRate(_ rate: Double, ofRequest request: Int, of index: Int) {
        let due = rate > 0 ? now + .seconds(generator.unit() / rate) : nil
        regions.probes[index].application?.requests[request].rate = rate
        regions.probes[index].application?.requests[request].due = due
        if let due { queue.schedule(.requestDue(probe: index, request: request), at: due) }
        guard let application = regions.probes[index].application else { return }
        regions.probes[index].specification.reads = application.rate(ofWrites: false)
        regions.probes[index].specification.writes = application.rate(ofWrites: true)
    }

    mutating func sendRequest(_ place: Int, of index: Int, cluster: inout Cluster) {
        guard now < regions.probes[index].ends, let request = regions.probes[index].application?.requests[place],
            request.due == now, let starts = regions.probes[index].application?.connections.count
        else { return }
        let due = now + .seconds(1 / request.rate)
        regions.probes[index].application?.requests[place].due = due
        queue.schedule(.requestDue(probe: index, request: place), at: due)
        let isWrite = request.kind != .find
        if request.kind == .insert { regions.lastSerial += 1 }
        let log = regions.probes[index].log
        var operation = Probe.Operation(
            isWrite: isWrite, key: Int(generator.below(UInt64(request.sample.documents.count))), started: now,
            number: request.kind == .update ? regions.logs[log].begin(key: nil, leader: 0, at: now) : nil,
            state: .sent(leader: nil))
        operation.request = .init(request: Int16(place), connection: Int16(starts - 1), serial: regions.lastSerial)
        regions.probes[index].operations.append(operation)
        arriveProbe(index, operation: regions.probes[index].operations.count - 1, cluster: &cluster)
        recheckWrites(of: index, in: cluster)
    }

    /// Selects a server and logs in. Returns nil if the request has failed, or waits for a server.
    mutating func connect(_ index: Int, _ operation: Int, cluster: inout Cluster) -> (
        node: NodeAddress, client: ClientID
    )? {
        let entry = regions.probes[index].operations[operation]
        guard let sent = entry.request, let host = regions.probes[index].application?.host else { return nil }
        let place = Int(sent.connection)
        do throws(CommandError) {
            guard
                let node = try regions.probes[index].application?.connections[place].open(
                    isWrite: entry.isWrite, from: host, in: cluster, at: now, generator: &generator)
            else { return nil }
            regions.probes[index].operations[operation].request?.isRouted =
                if case .router = node { true } else { false }
            return (node, cluster.client(loggedInWith: regions.probes[index].application?.connections[place].login))
        } catch {
            let lastTry = entry.started + regions.probes[index].specification.timeout - AppConnection.searchInterval
            if error.code != CommandError.noServerCode {
                send(regions.probes[index].note(error), to: index, operation, from: configuration.region.name)
            } else if now < lastTry {
                let pause = max(AppConnection.searchInterval, (now - entry.started) / 8)
                queue.schedule(.probeArrival(probe: index, operation: operation), at: min(now + pause, lastTry))
            } else {
                giveUp(index, operation, error)
            }
            return nil
        }
    }

    /// A reply fails its request if it has an error, or has missed its document.
    mutating func judgeRequest(_ index: Int, _ operation: Int, _ reply: BSONDocument, in cluster: Cluster)
        -> Probe.Outcome
    {
        if let error = ProbeReply.error(in: reply) {
            // A write error has no name on the wire.
            let name = error.hasCode(.duplicateKey) ? "DuplicateKey" : "WriteError"
            let named = CommandError(code: error.code, codeName: name, message: error.message)
            return regions.probes[index].note(reply["writeErrors"] == nil ? error : named)
        }
        let entry = regions.probes[index].operations[operation]
        guard var sent = entry.request, let request = regions.probes[index].request(of: entry) else { return .success }
        let name = request.template.namespace
        let lacksDocument = request.lacksDocument(of: entry, in: reply)
        if lacksDocument, request.hasDocument(of: entry, in: cluster) {
            return regions.probes[index].note(.missed("A document of \(name) exists, but the server did not find it."))
        }
        sent.isAcknowledged = entry.isWrite && !lacksDocument
        if !entry.isWrite {
            let isSharded = sent.isRouted && cluster.routingTable(of: name) != nil
            let matcher = isSharded ? try? Matcher(request.filter(for: entry.key)) : nil
            sent.shardsAsked = Int16(matcher.map { cluster.shards(holding: name, matching: $0).count } ?? 1)
        }
        regions.probes[index].operations[operation].request = sent
        return .success
    }

    /// Adds a request that has ended to the running totals.
    mutating func countRequest(_ index: Int, _ operation: Int, _ outcome: Probe.Outcome, in cluster: Cluster) {
        guard outcome != .success else { return checkWrite(index, operation, in: cluster) }
        regions.probes[index].operations[operation].request?.isAcknowledged = false
        regions.probes[index].application?.failures.append(.init(time: now, operation: operation))
    }

    private mutating func checkWrite(_ index: Int, _ operation: Int, in cluster: Cluster) {
        let entry = regions.probes[index].operations[operation]
        guard let sent = entry.request, sent.isAcknowledged, !sent.isKnownLost,
            let request = regions.probes[index].request(of: entry)
        else { return }
        if let keeper = request.keeper(of: entry, in: cluster) {
            if sent.shard == nil { regions.probes[index].operations[operation].request?.shard = Int16(keeper.slot) }
        } else {
            regions.probes[index].operations[operation].request?.isKnownLost = true
            regions.probes[index].application?.losses.append(.init(time: now, operation: operation))
        }
    }

    private mutating func recheckWrites(of index: Int, in cluster: Cluster) {
        while let next = regions.probes[index].application?.rechecked, next < regions.probes[index].operations.count,
            case .ended(_, let time) = regions.probes[index].operations[next].state, time + Self.recheckDelay <= now
        {
            checkWrite(index, next, in: cluster)
            regions.probes[index].application?.rechecked += 1
        }
    }

    /// The memory of the applications' requests, which have no other limit.
    package var applicationBytes: Int64 {
        let operations = regions.probes.reduce(0) { $1.application == nil ? $0 : $0 + $1.operations.count }
        return Int64(operations * MemoryLayout<Probe.Operation>.stride)
    }
}

extension Probe {
    func request(of operation: Operation) -> AppRequest? {
        operation.request.flatMap { application?.requests[Int($0.request)] }
    }

    func connection(of operation: Operation) -> AppConnection? {
        operation.request.flatMap { application?.connections[Int($0.connection)] }
    }
}
