import BSON
import QueryLanguage
import ShardCluster
import SimKernel

/// A probe's operations, from the client to the target and back.
extension Platform {
    /// The interval between polls for the cluster's reply.
    private static let replyPollInterval: Micros = .milliseconds(5)

    mutating func startProbe(_ specification: ProbeSpecification) -> Int {
        let log = regions.log(of: specification.target)
        regions.probes.append(Probe(specification, log: log, at: now))
        let index = regions.probes.count - 1
        if specification.writes > 0 { queue.schedule(.probeDue(probe: index, writes: true), at: now) }
        if specification.reads > 0 {
            let half = Micros.seconds(0.5 / specification.reads)
            queue.schedule(.probeDue(probe: index, writes: false), at: now + half)
        }
        return index
    }

    /// Sends one operation and schedules the next. The loop is open: it does not wait for answers.
    mutating func sendProbe(_ index: Int, writes: Bool) {
        let specification = regions.probes[index].specification
        guard now < regions.probes[index].ends else { return }
        let pace = writes ? specification.writes : specification.reads
        queue.schedule(.probeDue(probe: index, writes: writes), at: now + max(1, .seconds(1 / pace)))
        let key = Int(generator.below(UInt64(specification.keys)))
        let route = route(of: specification)
        let leader: Int? = if case .leader(let site, _) = route { site } else { nil }
        let log = regions.probes[index].log
        let written = specification.inserts ? nil : key
        let number = writes ? regions.logs[log].begin(key: written, leader: leader ?? 0, at: now) : nil
        regions.probes[index].operations.append(
            Probe.Operation(isWrite: writes, key: key, started: now, number: number, state: .sent(leader: leader)))
        let operation = regions.probes[index].operations.count - 1
        switch route {
        case .leader(_, let oneWay), .cluster(let oneWay):
            queue.schedule(.probeArrival(probe: index, operation: operation), at: now + oneWay)
        case .nowhere: giveUp(index, operation, .networkTimeout(specification.timeout))
        }
    }

    private enum Route {
        case leader(Int, oneWay: Micros)
        case cluster(oneWay: Micros)
        case nowhere
    }

    /// The nearest leader that the client's region can talk to, or the cluster's region.
    private func route(of specification: ProbeSpecification) -> Route {
        let network = regions.network
        switch specification.target {
        case .collection:
            let home = configuration.region.name
            guard network.connects(specification.region, home) else { return .nowhere }
            return .cluster(oneWay: network.oneWay(specification.region, home))
        case .store(let store):
            var best: (site: Int, oneWay: Micros)?
            for (site, leader) in regions.stores[store].sites.enumerated()
            where network.connects(specification.region, leader.region) {
                let oneWay = network.oneWay(specification.region, leader.region)
                if oneWay < best?.oneWay ?? .max { best = (site, oneWay) }
            }
            return best.map { .leader($0.site, oneWay: $0.oneWay) } ?? .nowhere
        }
    }

    /// Handles an operation's arrival at its target.
    mutating func arriveProbe(_ index: Int, operation: Int, cluster: inout Cluster) {
        guard case .sent(let leader) = regions.probes[index].operations[operation].state else { return }
        switch regions.probes[index].specification.target {
        case .store(let store):
            guard let leader else { return }
            let specification = regions.probes[index].specification
            noteTraffic(
                storeBytes(index, operation, of: store, at: leader), from: specification.region,
                to: regions.stores[store].sites[leader].region, for: specification.name)
            let outcome = atLeader(leader, of: store, index, operation)
            send(outcome, to: index, operation, from: regions.stores[store].sites[leader].region)
        case .collection(let namespace): inCluster(namespace, index, operation, cluster: &cluster)
        }
    }

    /// Completes an answered operation, polls again, or times out.
    mutating func answerProbe(_ index: Int, operation: Int, cluster: inout Cluster) {
        let entry = regions.probes[index].operations[operation]
        // Most calls are polls. They read single fields, because a method call would copy the probe.
        if case .waiting(let command) = entry.state, now - entry.started < regions.probes[index].specification.timeout,
            !cluster.operations.hasAnswered(command)
        {
            // An application waits much longer than a probe, so it backs off.
            let pause = max(Self.replyPollInterval, entry.request == nil ? 0 : (now - entry.started) / 16)
            let deadline = entry.request == nil ? .max : entry.started + regions.probes[index].specification.timeout
            return queue.schedule(.probeAnswer(probe: index, operation: operation), at: min(now + pause, deadline))
        }
        let specification = regions.probes[index].specification
        switch entry.state {
        case .answered(let outcome):
            regions.probes[index].operations[operation].state = .ended(outcome, now)
            regions.probes[index].tally.add(entry, outcome, at: now)
            if entry.request != nil {
                countRequest(index, operation, outcome, in: cluster)
            } else if outcome == .success, let number = entry.number, specification.acknowledges {
                regions.logs[regions.probes[index].log].acknowledge(number, at: now)
            }
        case .waiting(let command):
            if let (reply, latency) = cluster.poll(command) {
                finish(index, operation, reply, latency: latency, in: cluster)
            } else {
                giveUp(index, operation, .networkTimeout(specification.timeout))
            }
        case .sent, .ended: return
        }
    }

    private mutating func inCluster(_ namespace: Namespace, _ index: Int, _ operation: Int, cluster: inout Cluster) {
        guard hasCluster else { return giveUp(index, operation, .noCluster) }
        var node: NodeAddress?
        var client = ClientID.trusted
        var database = namespace.database
        if let request = regions.probes[index].request(of: regions.probes[index].operations[operation]) {
            guard let connection = connect(index, operation, cluster: &cluster) else { return }
            node = connection.node
            client = connection.client
            database = request.template.namespace.database
        }
        takeSession(index, operation)
        let command = regions.probes[index].command(operation, on: namespace)
        noteTraffic(command, of: index)
        switch cluster.begin(command, database: database, on: node, as: client) {
        case .reply(let reply, let latency): finish(index, operation, reply, latency: latency, in: cluster)
        case .waiting(let waiting):
            regions.probes[index].operations[operation].state = .waiting(waiting)
            queue.schedule(.probeAnswer(probe: index, operation: operation), at: now + Self.replyPollInterval)
        }
    }

    /// Records the traffic of a command or reply between a probe's region and the cluster's.
    private mutating func noteTraffic(_ document: BSONDocument, of index: Int) {
        let specification = regions.probes[index].specification
        noteTraffic(
            document.bytes.count, from: specification.region, to: configuration.region.name, for: specification.name)
    }

    /// Gives an acknowledged write a session, so that it can be retried as drivers do by default.
    private mutating func takeSession(_ index: Int, _ operation: Int) {
        let specification = regions.probes[index].specification
        let entry = regions.probes[index].operations[operation]
        guard entry.isWrite, !entry.isRetry, regions.probes[index].retries(entry), specification.acknowledges else {
            return
        }
        regions.probes[index].operations[operation].transaction = regions.probes[index].sessions.begin(&generator)
    }

    /// Retries an operation once after a retryable error. Returns false if it cannot be retried.
    private mutating func sendAgain(_ index: Int, _ operation: Int, after latency: Micros) -> Bool {
        let specification = regions.probes[index].specification
        let entry = regions.probes[index].operations[operation]
        guard regions.probes[index].retries(entry), !entry.isRetry, !entry.isWrite || entry.transaction != nil,
            regions.network.connects(specification.region, configuration.region.name)
        else { return false }
        regions.probes[index].operations[operation].isRetry = true
        regions.probes[index].operations[operation].state = .sent(leader: nil)
        let oneWay = regions.network.oneWay(specification.region, configuration.region.name)
        queue.schedule(.probeArrival(probe: index, operation: operation), at: now + latency + 2 * oneWay)
        return true
    }

    /// The cluster has replied; the reply travels back.
    private mutating func finish(
        _ index: Int, _ operation: Int, _ reply: BSONDocument, latency: Micros, in cluster: Cluster
    ) {
        noteTraffic(reply, of: index)
        if RetryableErrors.ask(for: reply), sendAgain(index, operation, after: latency) { return }
        if let transaction = regions.probes[index].operations[operation].transaction {
            regions.probes[index].sessions.end(transaction)
        }
        let isWrite = regions.probes[index].operations[operation].isWrite
        let outcome: Probe.Outcome
        if regions.probes[index].application != nil {
            outcome = judgeRequest(index, operation, reply, in: cluster)
        } else if let error = ProbeReply.error(in: reply) {
            outcome = regions.probes[index].note(error)
        } else {
            if !isWrite { judge(index, operation, showing: ProbeReply.number(in: reply)) }
            outcome = .success
        }
        send(outcome, to: index, operation, from: configuration.region.name, after: latency)
    }

    /// Records the staleness of a read of a register or document that returned the write `number`.
    mutating func judge(_ index: Int, _ operation: Int, showing number: Int?) {
        let entry = regions.probes[index].operations[operation]
        let log = regions.logs[regions.probes[index].log]
        let stale = log.staleness(of: entry.key, readAt: entry.started, knows: log.known(showing: number))
        regions.probes[index].operations[operation].staleness = stale
    }

    /// An answer that finds the link cut, or comes too late, is dropped.
    mutating func send(
        _ outcome: Probe.Outcome, to index: Int, _ operation: Int, from region: String, after latency: Micros = 0
    ) {
        let specification = regions.probes[index].specification
        let there = now + latency + regions.network.oneWay(region, specification.region)
        let started = regions.probes[index].operations[operation].started
        guard regions.network.connects(region, specification.region), there - started <= specification.timeout else {
            return giveUp(index, operation, .networkTimeout(specification.timeout))
        }
        regions.probes[index].operations[operation].state = .answered(outcome)
        queue.schedule(.probeAnswer(probe: index, operation: operation), at: there)
    }

    /// Fails the operation when its timeout expires.
    mutating func giveUp(_ index: Int, _ operation: Int, _ error: CommandError) {
        let outcome = regions.probes[index].note(error)
        regions.probes[index].operations[operation].state = .answered(outcome)
        let deadline = regions.probes[index].operations[operation].started + regions.probes[index].specification.timeout
        queue.schedule(.probeAnswer(probe: index, operation: operation), at: max(now, deadline))
    }
}

extension CommandError {
    static func networkTimeout(_ span: Micros) -> CommandError {
        CommandError(
            .networkTimeout, "No answer within \(span / 1_000) ms.")
    }
}
