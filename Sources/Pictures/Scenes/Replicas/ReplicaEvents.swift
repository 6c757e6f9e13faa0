import CloudPlatform
import LabViews
import ShardCluster
import TrafficModel
import Wording

/// What has happened to a replica set or database between two snapshots.
struct ReplicaEvents {
    let before: ReplicaView
    let now: ReplicaView

    var all: [SceneEvent] {
        let members = now.group.members.compactMap { member -> SceneEvent? in
            guard let old = before.group.members.first(where: { $0.name == member.name }) else {
                return SceneEvent("\(member.name) joins \(now.group.name).", name: "\(member.name) joined")
            }
            return stateChange(from: old, to: member) ?? otherChange(from: old, to: member)
        }
        return [loss, election, alert].compactMap(\.self) + members + [risk, update].compactMap(\.self) + clients
    }

    private var loss: SceneEvent? {
        guard let loss = now.group.loss, loss.age < before.group.loss?.age ?? .infinity else { return nil }
        guard loss.acknowledged > 0 else {
            return SceneEvent("\(loss.member) discards \(countedWrites(loss.writes)). None had been acknowledged.")
        }
        let writes = countedWrites(loss.acknowledged, "acknowledged")
        let sentence =
            now.isDatabase
            ? "Only \(loss.member) had \(writes), now lost."
            : "\(loss.member) rejoins and rolls back \(writes) that the new primary never received."
        return SceneEvent(sentence, isFailure: true)
    }

    private var alert: SceneEvent? {
        guard let alert = now.alert, alert.state == .firing, before.alert?.state != .firing else { return nil }
        return SceneEvent("The alert \(alert.name) fires.", name: "alert fires")
    }

    private var election: SceneEvent? {
        guard let primary = now.primary, primary.name != before.primary?.name || primary.term != before.primary?.term
        else { return nil }
        guard now.isDatabase else {
            return now.group.election.map {
                SceneEvent(electionWonText(of: primary.name, $0), name: "\(primary.name) elected")
            }
        }
        guard now.group.term != before.group.term else { return nil }
        guard now.failoverSettings?.isAutomatic == true else {
            return SceneEvent("\(primary.name) is promoted to primary.", name: "\(primary.name) promoted")
        }
        return SceneEvent(
            now.group.engine == .redis
                ? "The Sentinels promote \(primary.name) to primary."
                : "\(primary.name) takes over the lease and becomes the primary.", name: "\(primary.name) promoted")
    }

    private func electionWonText(of name: String, _ election: ReplicaGroup.Election) -> String {
        let votes = "\(election.voters.count) of \(now.voters.count) votes"
        return switch election.reason {
        case .electionTimeout:
            "\(name) saw no primary for \(Figure.span(seconds: election.timeout)), called an election and won \(votes)."
        case .priorityTakeover: "\(name) has a higher priority, so it called an election and won \(votes)."
        case .catchupTakeover: "\(name) has the newest log, so it called an election and won \(votes)."
        case .stepUpRequest, .stepUpRequestSkipDryRun: "\(name) was asked to take over and won \(votes)."
        }
    }

    private func stateChange(from old: ReplicaMember, to member: ReplicaMember) -> SceneEvent? {
        guard old.state != member.state else { return nil }
        let name = member.name
        switch (old.state, member.state) {
        case (_, .down):
            return SceneEvent("The \(before.role(of: old)) \(name) is down.", isFailure: true, name: "\(name) down")
        case (_, .paused):
            return SceneEvent("\(name) is paused and unresponsive.", isFailure: true, name: "\(name) paused")
        case (_, .replacing):
            return SceneEvent("\(name) is stopped and moves to an \(now.group.update?.tier ?? "new") server.")
        case (_, .copying): return SceneEvent("\(name) has to copy all data before it can serve.")
        case (.replacing, _): return SceneEvent("\(name) is back as an \(member.tier ?? "") and catches up.")
        case (.down, _), (.paused, _): return SceneEvent("\(name) is running again.", name: "\(name) running")
        case (.copying, .running): return SceneEvent("\(name) has copied the data and follows the primary's log.")
        default: return nil
        }
    }

    private func otherChange(from old: ReplicaMember, to member: ReplicaMember) -> SceneEvent? {
        let name = member.name
        if old.isCutOff != member.isCutOff, member.state == .running {
            return member.isCutOff
                ? SceneEvent(
                    "\(name) is cut off from \(now.group.majority > 2 ? "the majority" : "the others"), but keeps running.",
                    isFailure: true, name: "\(name) cut off")
                : SceneEvent("\(name) reaches the others again.", name: "\(name) reconnected")
        }
        if old.role == .primary, member.role != .primary, !now.isDatabase {
            if member.isCutOff || old.timeLeft != nil {
                return SceneEvent("\(name) cannot reach a majority, so it steps down.", name: "\(name) steps down")
            }
            return now.primary == nil
                ? SceneEvent("\(name) steps down. Writes wait for its successor.", name: "\(name) steps down") : nil
        }
        if old.hasFullDisk != member.hasFullDisk {
            return SceneEvent(
                "The disk of \(name) \(member.hasFullDisk ? "is full" : "has space again").",
                isFailure: member.hasFullDisk)
        }
        if member.refusesWrites, !old.refusesWrites { return SceneEvent("\(name) stops accepting writes.") }
        if old.isOutOfRotation != member.isOutOfRotation {
            guard member.isOutOfRotation else {
                return SceneEvent("\(name) passes the balancer's health checks.", name: "\(name) ready")
            }
            let checks = counted(now.failoverSettings?.maxFailedChecks ?? 0, "failed check")
            return member.state == .running
                ? nil : SceneEvent("After \(checks), the balancer stops using \(name).", name: "\(name) taken out")
        }
        if now.lagText(of: member) != nil, before.lagText(of: old) == nil, old.state == .running, !member.isCutOff,
            now.primary?.isCutOff == false
        {
            return SceneEvent("\(name) falls behind the primary.")
        }
        return nil
    }

    private var risk: SceneEvent? {
        guard let member = now.memberAtRisk, before.memberAtRisk == nil, member.state == .running else { return nil }
        return SceneEvent("\(member.name) still acknowledges writes, which cannot reach a majority.")
    }

    private var update: SceneEvent? {
        guard let update = now.group.update else {
            return before.group.update.map { SceneEvent("All members run on \($0.tier) servers now.") }
        }
        guard update.isBlocked, before.group.update?.isBlocked != true else { return nil }
        return SceneEvent("The change to \(update.tier) cannot continue.")
    }

    private var clients: [SceneEvent] {
        now.clients.compactMap { client in
            guard let old = before.clients.last(where: { $0.name == client.name }), old.status != client.status
            else { return nil }
            let subject =
                client.kind == .database ? (client.reads > 0 ? "Reads" : "Writes") : "Requests from \(client.name)"
            switch (old.status, client.status) {
            case (_, .failing):
                return SceneEvent("\(subject) fail\(cause(client)).", isFailure: true, name: "requests fail")
            case (.served, .stale) where old.staleReads == 0:
                return SceneEvent("\(client.name) reads old data from a member that is behind.", isFailure: true)
            case (.failing, .served): return SceneEvent("\(subject) succeed again.", name: "requests succeed")
            default: return nil
            }
        }
    }

    private func cause(_ client: ReplicaClient) -> String {
        guard let target = client.targets.first.map({ now.group.members[$0] }) else {
            return ", because no suitable member is reachable"
        }
        if target.state == .down { return ", because the balancer still sends them to \(target.name)" }
        return target.isCutOff && !now.isDatabase ? ", because \(target.name) cannot reach a majority" : ""
    }
}
