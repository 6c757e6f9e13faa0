import CloudPlatform
import ElasticModel
import LabViews
import Wording

extension RingScene {
    package var caption: String {
        guard !store.members.isEmpty else { return "The store has no nodes yet." }
        if aspect == .gossip || aspect == .timeline, store.hasOnlySilentSeeds, let rumour = store.rumour {
            return "\(name(of: rumour.newcomer)) cannot join, because all of its seeds are silent."
        }
        if let caption = rows?.caption { return caption }
        if aspect == .partitions, let ring { return PartitionRows(scene: self, ring: ring).caption }
        if let ring { return caption(of: ring) }
        return aspect == .gossip ? gossipCaption : heartbeatCaption
    }

    private func caption(of ring: RingSnapshot) -> String {
        if let moves = ring.moves {
            if isPreparing, !moves.isPreview { return "First, the store arranges its data by the new rule." }
            let count = "\(Figure.whole(moves.count)) \(inflected("partition", for: moves.count))"
            let strategy = capitalised(plainWords(moves.strategy))
            guard moves.isPreview else { return "\(strategy) still has \(count) to move. They are striped." }
            return moves.count == 0
                ? "\(strategy) would move nothing."
                : "\(strategy) would move \(count). They are striped; the dashed outlines are the sizes afterwards."
        }
        let silent = store.members.filter { $0.process != .running && $0.partitions > 0 }
        if store.hasData, !silent.isEmpty {
            return
                "\(counted(unavailable, "partition")) cannot be read, because \(names(silent, "is", "are")) not running."
        }
        if let lookup = ring.lookup {
            let (start, owner) = (
                "The key \"\(lookup.key)\" is in partition \(lookup.partition)", name(of: lookup.mark.node)
            )
            return ring.followsPoints
                ? "\(start). The next point clockwise belongs to \(owner)." : "\(start), which is on \(owner)."
        }
        if let empty = store.members.first(where: { $0.partitions == 0 && !$0.isJoining }), store.hasData {
            return "\(empty.name) is a member, but holds nothing until a rebalance moves data to it."
        }
        if let run = ownRun, run.share > 0 {
            let receivers = names(store.members.filter { ring.received[$0.id] != nil }, "has", "have")
            return "\(receivers) received \(Figure.percent(run.share)) of the keys. Moved data is lighter in the bars."
        }
        if let large = ring.large.first {
            let size = Figure.percent(large.size / 100)
            return
                "The partition of \(large.name) on \(name(of: large.mark.node)) is \(size) as large as an average node."
        }
        if isModulo { return "Each tile is a partition, in the colour of the node that holds it." }
        return ring.followsPoints
            ? "An arc belongs to the node whose point is at its end."
            : "Each slice of the ring is a partition, in the colour of the node that holds it."
    }

    private var heartbeatCaption: String {
        guard store.isHealthy else { return healthSentence }
        let unnoticed = store.members.filter { $0.isActive && $0.process != .running }
        if !unnoticed.isEmpty { return "\(names(unnoticed, "is", "are")) silent, but the monitor is still waiting." }
        let inactive = store.members.filter { !$0.isActive && !$0.isJoining }
        if !inactive.isEmpty { return "\(names(inactive, "is", "are")) inactive. The store is still healthy." }
        let restarted = store.members.filter { pastOutage(of: $0).map { $0.beganAsPause && $0.wasRestarted } == true }
        if restarted.isEmpty { return "Every node sends its heartbeats to the monitor." }
        return "\(names(restarted, "was", "were")) only paused, but got restarted."
    }

    private var gossipCaption: String {
        if let run = store.lastRun, run.isRemoval, let failure = run.failure {
            return "The removal has failed: \(failure)."
        }
        guard let rumour = store.rumour else { return "All nodes know each other from a common list." }
        let newcomer = name(of: rumour.newcomer)
        if rumour.knownBy.isEmpty { return "\(newcomer) knows only its seeds, and none has answered yet." }
        let unaware = store.members.filter { $0.id != rumour.newcomer && !rumour.knownBy.contains($0.id) }
        return unaware.isEmpty
            ? "All nodes know \(newcomer)." : "\(names(unaware, "has", "have")) not heard of \(newcomer) yet."
    }

    private var healthSentence: String {
        let state = store.isHealthy ? "healthy again" : "not healthy"
        return
            "The store is \(state): \(store.activeCount) of \(joinedCount) nodes are active, and it needs \(store.neededCount)."
    }

    /// "n1 is", "n1 and n2 are", "7 nodes are".
    private func names(_ members: [Member], _ singular: String, _ plural: String) -> String {
        let subject = members.count > 3 ? counted(members.count, "node") : listed(members.map(\.name))
        return "\(subject) \(members.count == 1 ? singular : plural)"
    }

    package func events(since earlier: RingScene) -> [SceneEvent] {
        var events = runEvents(since: earlier.store.lastRun) + processEvents(since: earlier)
        if store.isHealthy != earlier.store.isHealthy, !earlier.store.members.isEmpty {
            events.insert(SceneEvent(healthSentence, isFailure: !store.isHealthy), at: 0)
        }
        if aspect == .gossip { return events + gossipEvents(since: earlier.store.rumour) }
        let (ids, earlierIDs) = (Set(store.members.map(\.id)), Set(earlier.store.members.map(\.id)))
        let joined = store.members.filter { !earlierIDs.contains($0.id) }
        let left = earlier.store.members.filter { !ids.contains($0.id) }
        if !joined.isEmpty {
            events.append(SceneEvent("\(names(joined, "has", "have")) joined the store.", name: "node joined"))
        }
        if !left.isEmpty {
            events.insert(SceneEvent("\(names(left, "holds", "hold")) no more data and can leave."), at: 0)
        }
        return events
    }

    private func runEvents(since earlier: StoreSnapshot.Run?) -> [SceneEvent] {
        guard let run = store.lastRun, !isPreparing || run.failure != nil else { return [] }
        let isNew = run.number != earlier?.number
        if run.isInProgress {
            let total = counted(run.planned, "partition")
            if isNew {
                return [
                    SceneEvent(
                        "A rebalance starts: \(plainWords(run.strategy)) moves \(total).", name: "rebalance starts")
                ]
            }
            guard let earlier, earlier.moved * 2 < run.planned, run.moved * 2 >= run.planned else { return [] }
            return [SceneEvent("Half of the \(total) have moved. A node copies one at a time.")]
        }
        guard isNew || earlier?.isInProgress == true else { return [] }
        if let failure = run.failure {
            return [SceneEvent("The rebalance has failed: \(failure).", isFailure: true, name: "rebalance fails")]
        }
        let (share, time) = (Figure.percent(run.share), Figure.span(seconds: run.seconds.rounded(.up)))
        return [SceneEvent("The rebalance is complete: \(share) of the keys moved in \(time).", name: "rebalance done")]
    }

    private func processEvents(since earlier: RingScene) -> [SceneEvent] {
        let before = Dictionary(earlier.store.members.map { ($0.id, $0) }) { first, _ in first }
        var events: [SceneEvent] = []
        func report(
            _ singular: String, _ plural: String, _ rest: String, isFailure: Bool = false,
            _ test: (Member, Member) -> Bool
        ) {
            let changed = store.members.filter { new in before[new.id].map { !$0.isJoining && test($0, new) } ?? false }
            guard !changed.isEmpty else { return }
            events.append(SceneEvent("\(names(changed, singular, plural)) \(rest).", isFailure: isFailure))
        }
        let timeout = Figure.span(seconds: store.timeoutSeconds)
        report("is", "are", "marked as inactive after \(timeout) without a heartbeat", isFailure: true) {
            $0.isActive && !$1.isActive
        }
        report("has", "have", "stopped, and the monitor does not know yet", isFailure: true) {
            $0.process == .running && $1.process == .down
        }
        report("is", "are", "being restarted") { $0.process != .starting && $1.process == .starting }
        report("sends", "send", "heartbeats again, and the monitor has noticed") { !$0.isActive && $1.isActive }
        report("is", "are", "back before the timeout, so the monitor noticed nothing") {
            $0.isActive && $0.process != .running && $1.process == .running
        }
        return events
    }

    private func gossipEvents(since earlier: StoreSnapshot.Rumour?) -> [SceneEvent] {
        guard let rumour = store.rumour else { return [] }
        let knew = earlier?.newcomer == rumour.newcomer ? earlier?.knownBy ?? [] : []
        let told = store.members.filter { rumour.knownBy.contains($0.id) && !knew.contains($0.id) }
        guard !told.isEmpty else { return [] }
        let newcomer = name(of: rumour.newcomer)
        if knew.isEmpty, told.count == 1 {
            return [SceneEvent("The seed \(told[0].name) answers, and tells \(newcomer) who else is in the store.")]
        }
        return [SceneEvent("\(names(told, "learns", "learn")) of \(newcomer) by gossip.")]
    }
}
