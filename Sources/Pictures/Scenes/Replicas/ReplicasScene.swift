import CloudPlatform
package import LabSandbox
import ShardCluster
import SimKernel
import TrafficModel

/// One replica set or database: its clients, its members in a circle, and their logs or machines.
package struct ReplicasScene: Scene {
    /// What the headline and the time chart measure. A step chooses it by naming it among its parts.
    enum Topic: String, CaseIterable {
        case availability, lag, latency, cpu
        /// Also draws the members' caches instead of their logs.
        case hardware
    }

    package static let kind = "replicas"
    package static let title = "Replica set"
    package static let keywords = [
        "rs.status", "rs.conf", "rs.reconfig", "rs.add", "rs.remove", "rs.stepDown", "faults.", "databases.",
        "cluster.members", "cluster.events", "cluster.rollbacks", "cluster.tiers", "changeTier", "writeConcern",
    ]

    /// Nil if there is nothing to show.
    let view: ReplicaView?
    /// The collections and the document in focus, once they exist.
    private let dataParts: [String]

    private static let termsPart: String = "terms"
    private static let votesPart: String = "votes"
    private static let majorityPart: String = "majority"
    private static let roundingSeconds: Double = 1e-7

    package static func subjects(in sandbox: Sandbox) -> [String] {
        sets(in: sandbox).map { sandbox.cluster[$0].name } + sandbox.platform.databaseNames
    }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let names = focus.select(Self.subjects(in: sandbox)) { $0 }
        let sets = Self.sets(in: sandbox).filter { names.contains(sandbox.cluster[$0].name) }
        let troubled = sets.filter { !sandbox.cluster.isHealthy($0) }
        // Prefer a set with a fault, then one that has held elections.
        let set = troubled.first ?? sets.first { sandbox.cluster[$0].replicaSet.term > 1 } ?? sets.first
        let database = troubled.isEmpty ? names.last.flatMap(sandbox.platform.replicationSnapshot(ofDatabase:)) : nil
        let snapshot = database ?? set.map { sandbox.platform.replicationSnapshot(of: $0, in: sandbox.cluster) }
        let members = set.map { sandbox.cluster[$0].replicaSet.members } ?? []
        let priorities: [Double] = database == nil ? members.filter(\.isConfigured).map(\.priority) : []
        let namespaces = focus.names.filter { $0.contains(".") && !$0.contains("/") }.compactMap {
            try? Namespace(parsing: $0)
        }
        let document = focus.names.first { $0.contains("/") } ?? ""
        let values = database == nil ? set.flatMap { ValuePanel(document, on: $0, in: sandbox.cluster) } : nil
        let existing = namespaces.filter { name in sandbox.cluster.shards.contains { $0.collections.contains(name) } }
        dataParts = existing.map(\.text) + (values == nil ? [] : [document])
        view = snapshot.map { snapshot in
            let hasLoad = snapshot.clients.contains { $0.kind == .load }
            let topic = Topic.allCases.first { focus.names.contains($0.rawValue) }
            var view = ReplicaView(
                snapshot, priorities: priorities, topic: topic ?? (hasLoad ? .hardware : .availability),
                showsTiers: sandbox.cluster.tierUpdate != nil, others: names.count - 1,
                othersWithFaults: max(troubled.count - 1, 0), stepAge: (sandbox.now - max(focus.start, 0)).inSeconds,
                setupAge: sandbox.now.inSeconds - focus.since + Self.roundingSeconds)
            view.showsTerms = focus.names.contains(Self.termsPart)
            view.isAboutVotes = focus.names.contains(Self.votesPart)
            view.isAboutMajority = focus.names.contains(Self.majorityPart)
            if topic == .cpu { view.alert = sandbox.platform.alertStates(ofMetrics: "database_cpu").first }
            view.values = values
            if focus.names.contains(SequencePanel.part), let namespace = namespaces.first {
                view.sequence = SequencePanel(namespace, in: sandbox.cluster)
            } else if database == nil, let set, let namespace = namespaces.first {
                view.documents = DocumentPanel(
                    namespace, others: Array(namespaces.dropFirst()), on: set, in: sandbox.cluster)
            }
            return view
        }
    }

    private static func sets(in sandbox: Sandbox) -> [ShardID] {
        guard sandbox.platform.hasCluster else { return [] }
        return sandbox.cluster.shards.filter { $0.state != .removed }.map(\.id)
    }

    package var extents: [Scale: Double] {
        guard let view else { return [:] }
        var extents: [Scale: Double] = LogPanel(view).extents
        extents[.cache] = view.hardware.map { CachePanel(view: view, hardware: $0).largestGB }
        return extents
    }

    package func draw(on canvas: Canvas, target: Self?) {
        guard let view else { return canvas.placeholder(caption) }
        let circle = MemberCircle(view, target: target?.view, layout: canvas.layout)
        let panel = MemberPanel(view: view, circle: circle, canvas: canvas)
        drawTitle(of: view, on: canvas)
        canvas.named(["members"]) { circle.draw(on: canvas) }
        canvas.named(["clients"]) { ReplicaClientColumn(view: view, circle: circle).draw(on: canvas) }
        canvas.named(["sentinels"]) { SentinelBadges(view: view, circle: circle).draw(on: canvas) }
        if let values = view.values {
            canvas.named(["documents"]) { values.draw(in: panel) }
        } else if let sequence = view.sequence {
            canvas.named([SequencePanel.part]) { sequence.draw(in: panel) }
        } else if canvas.options.isThumbnail, let documents = view.documents {
            for (row, box) in zip(documents.rows, Rect(470, 20, 240, 260).rows(documents.rows.count, gap: 12)) {
                canvas.node(box, "\(documents.collection) #\(row.id)", border: .good, fill: .tinted)
            }
        } else if view.topic == .hardware, let hardware = view.hardware {
            CachePanel(view: view, hardware: hardware).draw(in: panel)
        } else if view.isOnlyRead, let failoverSettings = view.failoverSettings {
            HealthCheckPanel(view: view, limit: failoverSettings.maxFailedChecks).draw(in: panel)
        } else {
            canvas.named(["logs"]) { LogPanel(view, extents: canvas.options.extents).draw(in: panel) }
        }
        guard !canvas.options.isThumbnail else { return }
        view.documents?.draw(on: canvas)
        ReplicaCard(view, riskInk: canvas.riskInk).draw(on: canvas)
    }

    private func drawTitle(of view: ReplicaView, on canvas: Canvas) {
        var notes: [(text: String, ink: Ink)] = []
        let hidden = view.group.members.indices.filter { !view.shown.contains($0) }.map { view.group.members[$0] }
        if !hidden.isEmpty {
            let failing = hidden.count { $0.condition != .normal }
            notes.append(
                failing > 0 ? ("+\(hidden.count), \(failing) faulty", .failure) : ("+\(hidden.count) members", .dim))
        }
        if view.othersWithFaults > 0 {
            notes.append(("+\(view.others) sets, \(view.othersWithFaults) faulty", .failure))
        } else if view.others > 0 {
            notes.append(("+\(view.others) not shown", .dim))
        }
        guard !canvas.isNarrow else {
            // The title is omitted if several clients or the documents need its space.
            guard view.clients.count <= 1, view.documents == nil else { return }
            let (text, ink) = notes.first { $0.ink == .failure } ?? notes.first ?? (view.group.engine.rawValue, .dim)
            return canvas.labels(view.group.name, text, at: Point(352, 17), detailInk: ink, anchor: .end, maxWidth: 130)
        }
        canvas.labels(view.group.name, view.group.engine.rawValue, at: Point(0, 16), maxWidth: 124)
        for (row, note) in notes.enumerated() {
            canvas.text(note.text, at: Point(0, 292 - Double(row) * 15), .small, note.ink, maxWidth: 130)
        }
    }

    package var extraParts: [String] {
        Topic.allCases.map(\.rawValue) + [Self.termsPart, Self.votesPart, Self.majorityPart, SequencePanel.part]
            + dataParts
    }

    package var caption: String { view?.caption ?? "There is no replica set or database yet." }
    package var captionIsFailure: Bool { view?.sequence?.flaw != nil }
    package var headlines: [Headline] { view?.headlines ?? [] }
    package var tables: [SceneTable] { view?.tables ?? [] }
    package var level: Level? { view?.level }

    package func level(of measure: String) -> Level? {
        switch measure {
        case "failed": view.map { Level("Failed requests", Double($0.failed), measure: measure) }
        case "lost": view.map { Level("Acknowledged writes lost", Double($0.lostAndDoomedWrites), measure: measure) }
        default: nil
        }
    }

    package func events(since earlier: Self) -> [SceneEvent] {
        guard let view, let before = earlier.view, before.group.name == view.group.name else { return [] }
        return ReplicaEvents(before: before, now: view).all
    }
}

extension Canvas {
    /// Writes at risk are a failure if the task has seen the run lose them.
    var riskInk: Ink { misses("lost") ? .failure : .warning }
}

extension Cluster {
    /// Whether a set has a primary, and no fault affects it.
    fileprivate func isHealthy(_ shard: ShardID) -> Bool {
        guard self[shard].replicaSet.isDisturbed else { return true }
        let hasFault = network.faults.contains { fault in
            fault.kind.nodes.contains { if case .member(.shard(shard), _) = $0 { true } else { false } }
        }
        return !hasFault && self[shard].replicaSet.primary != nil
    }
}
