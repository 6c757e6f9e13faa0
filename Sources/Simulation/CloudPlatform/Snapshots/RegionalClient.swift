import BSON
import ShardCluster
import SimKernel

/// The users of one region, or a probe.
///
/// While it runs, rates and latencies are those of the last few seconds; afterwards, those of its last requests.
package struct RegionalClient: Sendable, Equatable {
    package enum Kind: Sendable, Equatable {
        case users(Int)
        case probe
    }

    package var name: String
    package var kind: Kind
    package var region: Int
    package var isRunning: Bool
    package var preference = ReadPreference.Mode.primary.rawValue
    package var maxStalenessSeconds: Int64?
    /// The `w` of its writes, if that is a number.
    package var requiredCopies: Int?
    /// By the member's position: all answered reads, and the current reads per second.
    package var reads: [Int64]
    package var readRates: [Double]
    package var writeRate = 0.0
    /// The 95th percentile.
    package var readMs: Double?
    package var writeMs: Double?
    /// The staleness of the stalest recent answer, and of the stalest answer overall.
    package var ageSeconds = 0.0
    package var maxAgeSeconds = 0.0
    /// The time since the last request ended, if all users are waiting for an answer.
    package var stalledSeconds = 0.0
    package var failed: Int64 = 0
    package var isFailing = false
    package var lastError: String?
}

struct RegionalClientSource {
    enum Kind {
        case users(name: String, RegionUsers.Place)
        case probe(Int)
    }

    let kind: Kind
    let began: Micros
}

/// The latencies of a client's recent answers, in milliseconds.
private struct RecentLatencies {
    var reads: [Double] = []
    var writes: [Double] = []

    static let maxCount = 512
    static let latencyWindow: Micros = .seconds(8 as Int64)
    static let failureWindow: Micros = .seconds(2 as Int64)

    mutating func add(_ latency: Micros, isWrite: Bool) {
        if isWrite { writes.append(Double(latency) / 1_000) } else { reads.append(Double(latency) / 1_000) }
    }
}

extension Platform {
    private static let maxProbes = 8

    /// The newest users, or else the newest probes, among those that are named or still run.
    func regionalClientSources(_ names: [String]) -> [RegionalClientSource] {
        func isWanted(_ name: String, ends: Micros) -> Bool { names.isEmpty || names.contains(name) || now < ends }
        var users: [RegionalClientSource] = []
        if let last = regions.users.last(where: { isWanted($0.name, ends: pools.runs[$0.places[0].run].ends) }) {
            users = last.places.map { .init(kind: .users(name: last.name, $0), began: pools.runs[$0.run].began) }
        }
        var probes: [RegionalClientSource] = []
        var regionsTaken: Set<String> = []
        for (index, probe) in regions.probes.enumerated().reversed() where probes.count < Self.maxProbes {
            guard case .collection = probe.specification.target, isWanted(probe.specification.name, ends: probe.ends),
                regionsTaken.insert(probe.specification.region).inserted
            else { continue }
            probes.append(.init(kind: .probe(index), began: probe.began))
        }
        return (probes.first?.began ?? -1) > (users.first?.began ?? -1) ? probes.reversed() : users
    }

    func regionalClient(
        _ source: RegionalClientSource, _ members: [RegionalSet.Node], _ positions: inout RegionPositions
    ) -> RegionalClient {
        func client(_ name: String, _ kind: RegionalClient.Kind, _ region: String, ends: Micros) -> RegionalClient {
            RegionalClient(
                name: name, kind: kind, region: positions.position(of: region), isRunning: now < ends,
                reads: members.map { _ in 0 }, readRates: members.map { _ in 0 })
        }
        switch source.kind {
        case .users(let name, let place):
            let run = pools.runs[place.run]
            var users = client(name, .users(place.users), place.region, ends: run.ends)
            measure(run, members, into: &users)
            return users
        case .probe(let index):
            let probe = regions.probes[index]
            var measured = client(probe.specification.name, .probe, probe.specification.region, ends: probe.ends)
            measure(probe, members, into: &measured)
            return measured
        }
    }

    private func measure(_ run: PoolRun, _ members: [RegionalSet.Node], into client: inout RegionalClient) {
        let preference = pools.clients[run.specification.reads].specification.preference
        client.preference = preference.mode.rawValue
        client.maxStalenessSeconds = preference.maxStaleness
        client.requiredCopies = pools.clients[run.specification.writes].specification.writeConcern["w"]?.int64.map(
            Int.init)
        client.failed = run.failed
        client.maxAgeSeconds = run.tally.maxStaleness.inSeconds
        client.lastError = run.problems.last?.message
        if client.isRunning, run.open == Int64(run.users.count), let last = run.ended.last {
            client.stalledSeconds = (now - last.ended).inSeconds
        }
        let servers: [Int?] = run.served.map { members.position(ofHost: $0.host) }
        for (server, count) in zip(servers, run.tally.reads) { if let server { client.reads[server] += count } }
        var answers = RecentLatencies()
        for request in run.ended.suffix(RecentLatencies.maxCount).reversed() {
            let age: Micros = now - request.ended
            if client.isRunning, age > RecentLatencies.latencyWindow { break }
            guard request.problem == nil else {
                client.isFailing = client.isFailing || client.isRunning && age <= RecentLatencies.failureWindow
                continue
            }
            answers.add(request.ended - request.started, isWrite: request.isWrite)
            guard client.isRunning else { continue }
            client.ageSeconds = max(client.ageSeconds, request.staleness?.inSeconds ?? 0)
            let member: Int? = request.served.flatMap { servers[Int($0)] }
            count(isWrite: request.isWrite, member: member, age: age, into: &client)
        }
        client.readMs = NearestRank.percentile(95, of: answers.reads)
        client.writeMs = NearestRank.percentile(95, of: answers.writes)
    }

    private func measure(_ probe: Probe, _ members: [RegionalSet.Node], into client: inout RegionalClient) {
        let mode = probe.specification.readOptions["$readPreference"]?.document.flatMap { try? ReadPreference($0) }?
            .mode
        client.preference = (mode ?? .primary).rawValue
        client.lastError = probe.failures.last?.message
        // A probe does not know which member answered, unless it must be the primary.
        let reader: Int? = (mode ?? .primary) == .primary ? members.firstIndex(where: \.isPrimary) : nil
        var answers = RecentLatencies()
        for operation in probe.operations.suffix(RecentLatencies.maxCount) {
            guard case .ended(let outcome, let time) = operation.state else { continue }
            let age: Micros = now - time
            let staleness: Double = operation.staleness?.inSeconds ?? 0
            client.maxAgeSeconds = max(client.maxAgeSeconds, staleness)
            if outcome != .success {
                client.failed += 1
                client.isFailing = client.isFailing || client.isRunning && age <= RecentLatencies.failureWindow
            } else if !client.isRunning || age <= RecentLatencies.latencyWindow {
                answers.add(time - operation.started, isWrite: operation.isWrite)
                guard client.isRunning else { continue }
                client.ageSeconds = max(client.ageSeconds, staleness)
                count(isWrite: operation.isWrite, member: reader, age: age, into: &client)
            }
        }
        client.readMs = NearestRank.percentile(95, of: answers.reads)
        client.writeMs = NearestRank.percentile(95, of: answers.writes)
    }

    /// Writes are counted over a shorter time than reads, so that the time chart shows the start of an outage.
    private func count(isWrite: Bool, member: Int?, age: Micros, into client: inout RegionalClient) {
        let window: Micros = isWrite ? .seconds(1 as Int64) : .seconds(4 as Int64)
        guard age < window else { return }
        if isWrite {
            client.writeRate += 1 / window.inSeconds
        } else if let member {
            client.readRates[member] += 1 / window.inSeconds
        }
    }
}
