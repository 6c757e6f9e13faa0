import CloudPlatform
import ShardCluster
import SimKernel
import Wording

/// Summarises the elections and faults during a wait, and the faults that are still active.
extension SandboxPointer {
    /// Limits on the entries read and the names listed. Older entries and further names are omitted.
    private static let maxEntries = 200
    private static let maxNames = 4

    /// `shard-01-c became primary of shard-01`, `n1 and n2 are down`, and so on.
    func incidents(since start: WaitRecord.Start) -> [String] {
        let cluster = cluster
        let recent = cluster.timeline.entries.suffix(Self.maxEntries).filter { $0.time > start.time }
        let event = max(start.events, eventCount - Self.maxEntries)
        let parts: [[String]] = [
            elections(recent, cluster), newPrimaries(since: event), rollbacks(since: start.time, cluster),
            losses(since: start.events), replication(since: start.stores), activeFaults(cluster),
            over(recent, cluster, since: event),
            hasCluster && !start.hasCluster ? ["the cluster is ready"] : [],
        ]
        return parts.flatMap { $0 }
    }

    /// `events.list() shows ALERT_FIRING`, for a wait that has nothing else to report.
    func otherEvents(since first: Int) -> [String] {
        var seen: Set<String> = []
        let names: [String] = (0..<eventCount).dropFirst(first).suffix(Self.maxEntries).compactMap { event($0)?.name }
        let distinct: [String] = names.filter { seen.insert($0).inserted }
        return distinct.isEmpty ? [] : ["events.list() shows " + distinct.suffix(Self.maxNames).joined(separator: ", ")]
    }

    private func replication(since earlier: [StoreCounts]) -> [String] {
        var parts: [String] = []
        for store in storeCounts {
            let before: StoreCounts? = earlier.first { $0.name == store.name }
            if store.replicated > before?.replicated ?? 0 {
                parts.append("the leaders of \(store.name) exchanged writes")
            }
            let lost: Int = store.lost - (before?.lost ?? 0)
            if lost > 0 { parts.append("\(store.name) lost \(counted(lost, "acknowledged write"))") }
        }
        return parts
    }

    /// The last few winners in each replica set, and the sets that have lost their primary.
    private func elections(_ entries: [TimelineEntry], _ cluster: Cluster) -> [String] {
        var sets: [SetRef] = []
        for entry in entries {
            guard let set = entry.set, !sets.contains(set) else { continue }
            let isElection = if case .primaryReady = entry.kind { true } else { false }
            if isElection || cluster[set].primary == nil { sets.append(set) }
        }
        return sets.flatMap { (set) -> [String] in
            var winners: [String] = []
            for entry in entries where entry.set == set {
                guard case .primaryReady = entry.kind, let member = entry.member else { continue }
                let name: String = cluster.shortName(of: .member(set, member))
                if name != winners.last { winners.append(name) }
            }
            let order: String = winners.suffix(Self.maxNames).joined(separator: ", then ")
            let elected: [String] = winners.isEmpty ? [] : ["\(order) became primary of \(cluster[set].name)"]
            return cluster[set].primary == nil ? elected + ["\(cluster[set].name) has no primary"] : elected
        }
    }

    private func newPrimaries(since event: Int) -> [String] {
        promotions(since: event).map { "\($0.member) became primary of \($0.database)" }
    }

    /// `shard-01-a rolled back 47 acknowledged writes`, for the last few rollbacks.
    private func rollbacks(since start: Micros, _ cluster: Cluster) -> [String] {
        let records = cluster.shards.flatMap { $0.rollbacks.suffix(Self.maxNames) }
        return records.filter { $0.at > start && $0.writes > 0 }.suffix(Self.maxNames).map { record in
            let writes =
                record.acknowledged > 0
                ? counted(record.acknowledged, "acknowledged write") : counted(record.writes, "unacknowledged write")
            return "\(record.host.prefix { $0 != "." }) rolled back \(writes)"
        }
    }

    private func losses(since event: Int) -> [String] {
        lostWrites(since: event).map { "\($0.database) lost \(counted($0.count, "acknowledged write"))" }
    }

    /// Processes that are down or paused, and other faults that are still active.
    private func activeFaults(_ cluster: Cluster) -> [String] {
        let (down, paused) = stopped
        let nodes = cluster.allMembers + cluster.routers.indices.map { .router($0) }
        let dead = nodes.filter { !cluster.isRunning($0) && !cluster.isReplacedRouter($0) }.map(cluster.shortName)
        let faults = cluster.network.faults.filter { !$0.isKill && !cluster.hidesFaults }.map(cluster.phrase)
        return sentence(dead + down, "is down", "are down") + sentence(paused, "is paused", "are paused")
            + sentence(faults, "is still in effect", "are still in effect")
    }

    private func over(_ entries: [TimelineEntry], _ cluster: Cluster, since event: Int) -> [String] {
        var back: [String] = []
        var ended: [String] = []
        for entry in entries {
            switch entry.kind {
            case .memberUp:
                if let set = entry.set, let member = entry.member, cluster.isRunning(.member(set, member)) {
                    back.append(cluster.shortName(of: .member(set, member)))
                }
            case .faultEnded(let fault) where !fault.isKill: ended.append(cluster.phrase(for: fault))
            default: break
            }
        }
        var known = Set(stopped.down + stopped.paused)
        back = back.filter { known.insert($0).inserted }
        let started = recoveries(since: event).filter { known.insert($0).inserted }
        let interrupted = started.isEmpty ? [] : Set(outages.map(\.name))
        return sentence(back + started.filter(interrupted.contains), "is up again", "are up again")
            + sentence(started.filter { !interrupted.contains($0) }, "is ready", "are ready")
            + sentence(ended, "has ended", "have ended")
    }

    private func sentence(_ names: [String], _ one: String, _ many: String) -> [String] {
        guard names.count > 1 else { return names.map { "\($0) \(one)" } }
        let isCut = names.count > Self.maxNames
        let shown = isCut ? names.prefix(Self.maxNames) : names.dropLast()
        let last = isCut ? "\(names.count - Self.maxNames) more" : names[names.count - 1]
        return ["\(shown.joined(separator: ", ")) and \(last) \(many)"]
    }
}

extension Cluster {
    /// "the full-disk fault on shard-01-b" instead of "fullDisk shard-01-b".
    fileprivate func phrase(for fault: Fault) -> String {
        let text = title(of: fault)
        let name = text.prefix { $0 != " " }
        guard name.contains(where: \.isUppercase) else { return text }
        let words = name.map { $0.isUppercase ? "-" + $0.lowercased() : String($0) }.joined()
        return "the \(words) fault on\(text.dropFirst(name.count))"
    }
}

extension Fault {
    /// Kills are not listed as faults: the summary reports their nodes as down or up again.
    fileprivate var isKill: Bool { if case .killed = kind { true } else { false } }
}
