import BSON
import PlatformCore
import QueryLanguage
package import ShardCluster
import SimKernel

extension Platform {
    /// How long a probe that has ended is still shown, with its totals.
    private static let endedProbeTime: Micros = .seconds(90)
    /// A request that has taken longer is shown as waiting.
    private static let slowRequest: Micros = .seconds(1)

    package func replicationSnapshot(of shard: ShardID, in cluster: Cluster) -> ReplicationSnapshot {
        var snapshot = ReplicationSnapshot(group: cluster.replicaGroup(of: shard))
        let primary = cluster.replicaTargets(of: .primary, on: shard)
        let isOnlySet = cluster.shards.count == 1
        let uses = { (name: Namespace) in isOnlySet || cluster[shard].collections[name] != nil }
        for probe in regions.probes where now < probe.ends + Self.endedProbeTime {
            guard case .collection(let name) = probe.specification.target, uses(name) else { continue }
            let (client, answered) = replicaClient(probe, on: shard, in: cluster)
            snapshot.clients.append(client)
            snapshot.answeredPerSecond += Double(answered)
        }
        let scripts = inserters.filter { $0.isRunning && uses($0.properties.namespace) }
        snapshot.clients += scripts.map { replicaClient($0, primary: primary) }
        // Scripts keep no times, so the log tells how fast they write.
        if !scripts.isEmpty { snapshot.answeredPerSecond = Double(cluster.recentOplogEntries(on: shard)) }
        if let load = loads.loads.last(where: { $0.running && !$0.hasQueries && uses($0.specification.namespace) }) {
            snapshot.clients.append(replicaClient(load, primary: primary))
        }
        snapshot.hardware = replicaHardware(of: snapshot.group, ShardReading(shard, in: cluster))
        return snapshot
    }

    private func replicaClient(_ probe: Probe, on shard: ShardID, in cluster: Cluster) -> (ReplicaClient, answered: Int)
    {
        let specification = probe.specification
        var client = ReplicaClient(name: specification.name, kind: .probe)
        (client.reads, client.writes) = (specification.reads, specification.writes)
        client.age = (now - probe.began).inSeconds
        (client.answered, client.failed) = (Int(probe.tally.successes), Int(probe.tally.failures))
        client.staleReads = Int(probe.tally.staleReads)
        client.latency = probe.tally.lastLatency?.inSeconds
        var preference = ReadPreference.primary
        if specification.reads > specification.writes {
            preference = specification.readOptions["$readPreference"]?.document.flatMap { try? .init($0) } ?? .primary
            client.setting = preference.mode.rawValue
            client.readConcern = specification.readOptions["readConcern"]?.document?["level"]?.string
        } else {
            let given = specification.writeOptions["writeConcern"]?.document?["w"]
            let name = given?.string ?? given?.int64.map { String($0) }
            let acknowledgement = name ?? Self.text(of: cluster.defaultAcknowledgement(on: shard))
            client.acknowledgement = acknowledgement
            client.setting = "w: " + acknowledgement
        }
        if regions.network.connects(specification.region, configuration.region.name) {
            client.targets = cluster.replicaTargets(of: preference, on: shard)
        }
        let recent = recentOutcome(of: probe, hasOneTarget: client.targets.count == 1)
        client.status = now < probe.ends ? recent.status : .ended
        return (client, recent.answered)
    }

    private static func text(of acknowledgement: WriteConcern.Acknowledgement) -> String {
        switch acknowledgement {
        case .nodes(let count): String(count)
        case .majority: "majority"
        case .mode(let name): name
        case .tags: "tags"
        }
    }

    /// How its last operations went, and how many were answered in the last second.
    private func recentOutcome(of probe: Probe, hasOneTarget: Bool) -> (status: ReplicaClient.Status, answered: Int) {
        // Reads alternate between members, so one stale member does not show in every second.
        let staleWindow: Micros = .seconds(10)
        let earliest = now - min(max(probe.specification.timeout, staleWindow), .minutes(1)) - Self.slowRequest
        var (answered, isFailing, isWaiting, isStale) = (0, false, false, false)
        // After a failover, old requests still time out while newer ones of the same kind already succeed.
        var succeededKinds: Set<Bool> = []
        for index in probe.operations.indices.reversed() {
            let operation = probe.operations[index]
            guard operation.started >= earliest else { break }
            guard case .ended(let outcome, let time) = operation.state else {
                isWaiting = isWaiting || now - operation.started > Self.slowRequest
                continue
            }
            isStale = isStale || operation.staleness != nil && now - time < staleWindow
            guard now - time < .seconds(1) else { continue }
            if outcome == .success {
                answered += 1
                if hasOneTarget { succeededKinds.insert(operation.isWrite) }
            } else if !succeededKinds.contains(operation.isWrite) {
                isFailing = true
            }
        }
        return (isFailing ? .failing : isStale ? .stale : isWaiting ? .waiting : .served, answered)
    }

    private func replicaClient(_ script: Inserter, primary: [Int]) -> ReplicaClient {
        var client = ReplicaClient(name: script.properties.namespace.collection, kind: .script)
        client.writes = Double(Inserter.group.lowerBound + Inserter.group.upperBound) / 2 / Inserter.pause.inSeconds
        client.setting = script.properties.connection.retriesWrites ? "driver retries" : "no retries"
        client.acknowledgement = script.properties.connection.acknowledgement
        client.targets = primary
        let isBlocked = if case .waiting = script.phase { (now - script.sent).inSeconds >= 1 } else { false }
        client.status = script.isFailing ? .failing : primary.isEmpty || isBlocked ? .waiting : .served
        (client.answered, client.failed) = (Int(script.inserted), Int(script.errors))
        return client
    }

    private func replicaClient(_ load: Load, primary: [Int]) -> ReplicaClient {
        var client = ReplicaClient(name: "application", kind: .load)
        client.latency = loads.durations.last?.value
        let cycle = max(load.specification.thinkTime.inSeconds + (client.latency ?? 0), 0.001)
        let rate = Double(load.specification.batch) * Double(load.specification.clients) / cycle
        (client.reads, client.writes) = (rate * load.specification.reads, rate * (1 - load.specification.reads))
        if load.specification.reads == 0, loads.loads.count(where: \.running) == 1 {
            // This agrees with `load.throughput`, whereas the last batch is only one sample.
            client.writes = insertLoadSnapshot(of: load.specification.namespace)?.documentsPerSecond ?? rate
        }
        client.targets = primary
        client.status = primary.isEmpty ? .waiting : .served
        (client.answered, client.failed) = (Int(load.finished), Int(loads.failed))
        return client
    }

    private func replicaHardware(of group: ReplicaGroup, _ shard: ShardReading) -> ReplicationSnapshot.Hardware {
        let machines = group.members.map { member in
            let tier = member.tier.flatMap(Tier.named) ?? .standard
            return ReplicationSnapshot.Hardware.Machine(
                cpus: tier.vCPUs, cacheGB: totalCacheBytes(of: tier) / Volume.bytesPerGB)
        }
        let workingSet = WorkingSet(documents: shard.documents, dataBytes: shard.bytes, reads: true)
        let busy = metrics.series(named: "utilisation").first { $0.label == shard.name }?.series.last?.value
        return ReplicationSnapshot.Hardware(
            machines: machines, workingSetGB: workingSet.bytes / Volume.bytesPerGB, busy: busy ?? 0)
    }
}
