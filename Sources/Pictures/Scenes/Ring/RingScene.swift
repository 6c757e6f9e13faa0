import CloudPlatform
import ElasticModel
package import LabSandbox
import LabViews
import SimKernel
import Wording

/// The nodes of the elastic store: their data on a hash ring or as numbered tiles, their heartbeats, or their gossip.
package struct RingScene: Scene {
    /// What is drawn. A step chooses one by naming it in `parts`.
    enum Aspect: String, Sendable {
        case data, partitions, heartbeats, gossip, load, timeline
    }

    typealias Member = StoreSnapshot.Member

    package static let kind = "ring"
    package static let title = "Ring and nodes"
    package static let keywords = ["nodes.", "rebalancer.", "virtualNodes"]

    let store: StoreSnapshot
    let aspect: Aspect
    /// Nil unless the data is drawn.
    let ring: RingSnapshot?
    /// Nodes that the step names and that do not exist yet.
    let planned: [String]
    /// The last rebalance, unless it is over and began before the end of the step's setup.
    let ownRun: StoreSnapshot.Run?
    /// Whether the last rebalance only prepares for the removal that the step measures.
    let isPreparing: Bool
    private var load: NodeLoads?
    private var timeline: HeartbeatTimeline?
    private let isAboutRemovals: Bool
    private let showsMoved: Bool
    /// The options of the timeline, which other views ignore.
    private let timelineParts: [String]
    private let stepStart: Int64

    private static let removalsPart = "removals"
    private static let movedPart = "moved"

    package static func subjects(in sandbox: Sandbox) -> [String] { sandbox.platform.elastic.nodeNames }

    package static func handles(in focus: Focus) -> [SceneHandle.Kind] {
        focus.names.lazy.compactMap(Aspect.init).first == .timeline ? [.moment, .duration] : []
    }

    package init(_ sandbox: Sandbox, focus: Focus) {
        store = sandbox.platform.elastic.storeSnapshot()
        stepStart = focus.start
        isAboutRemovals = focus.names.contains(Self.removalsPart)
        showsMoved = focus.names.contains(Self.movedPart)
        timelineParts = HeartbeatTimeline.parts(in: focus)
        isPreparing = isAboutRemovals && store.lastRun?.isRemoval == false
        ownRun = isPreparing ? nil : store.lastRun.flatMap { $0.isInProgress || $0.start >= focus.start ? $0 : nil }
        aspect = focus.names.lazy.compactMap(Aspect.init).first ?? Self.aspect(for: store)
        ring = [.data, .partitions, .load].contains(aspect) ? sandbox.platform.elastic.ringSnapshot() : nil
        if aspect == .load {
            load = NodeLoads(
                store: store, traffic: sandbox.platform.elastic.nodeTraffic, moves: ring?.moves?.underWay ?? [])
        }
        if aspect == .timeline { timeline = HeartbeatTimeline(store, of: sandbox.platform, focus: focus) }
        let known = store.members.map(\.name) + [Self.removalsPart, Self.movedPart] + timelineParts
        planned = Array(focus.missing(from: known).filter { Aspect(rawValue: $0) == nil }.prefix(2))
    }

    package var extraParts: [String] { [aspect.rawValue, Self.removalsPart, Self.movedPart] + timelineParts }

    var rows: (any NodeRows)? { load ?? timeline }

    private static func aspect(for store: StoreSnapshot) -> Aspect {
        if store.rumour?.isSpreading == true { return .gossip }
        return store.hasData || store.isConfigured ? .data : .heartbeats
    }

    package var captionIsFailure: Bool { rows?.isFailing ?? (aspect == .gossip && store.hasOnlySilentSeeds) }
    package var extents: [Scale: Double] { rows?.extents ?? [.nodeSize: largest] }

    package func draw(on canvas: Canvas, target: RingScene?) {
        guard !store.members.isEmpty else {
            return canvas.part("add", label: "Add a node", commands: RingMenus(store).add(planned.first)) {
                canvas.placeholder("The store has no nodes yet.")
            }
        }
        if let timeline { return timeline.draw(on: canvas) }
        guard let ring else { return NodeCircle(scene: self, layout: canvas.layout).draw(on: canvas) }
        if aspect == .partitions { return PartitionRows(scene: self, ring: ring).draw(on: canvas) }
        if let load, canvas.isNarrow { return load.draw(on: canvas) }
        if isModulo {
            PartitionRows(scene: self, ring: ring).drawGrid(on: canvas)
        } else {
            RingWheel(
                store: store, ring: ring, unavailable: isDataMissing ? unavailable : 0,
                formerArcs: ownRun != nil && ring.moves == nil ? ring.formerArcs : [], layout: canvas.layout
            )
            .draw(on: canvas)
        }
        if let load { return load.draw(on: canvas) }
        let extent: Double = canvas.extent(of: .nodeSize, needed: largest)
        NodeBars(scene: self, ring: ring, target: target?.store, extent: extent, layout: canvas.layout).draw(on: canvas)
        if isAboutRemovals { return drawLegend(on: canvas) }
        if showsMoved { return drawMoved(on: canvas) }
        if store.hasData { StrategyChips(store: store, ring: ring).draw(on: canvas) }
    }

    /// The share of the keys that the last rebalance has moved, against the step's goal.
    private func drawMoved(on canvas: Canvas) {
        let row = canvas.pick(Rect(326, 275, 394, 18), narrow: Rect(0, 213, 352, 15))
        let track = Rect(row.x + 104, row.y, row.width - 174, row.height)
        let share = ownRun?.share ?? 0
        let isTooMuch = canvas.exceeds("moved", 100 * share)
        canvas.named([Self.movedPart]) {
            canvas.text("Keys moved", at: row.left, .bold, maxWidth: 100)
            canvas.meter(track, share: share, isTooMuch ? .failure : .dim, key: "moved")
            canvas.text(
                "\(Figure.decimal(100 * share, places: 1)) %", at: row.right, .bold, isTooMuch ? .failure : .text,
                anchor: .end, maxWidth: 66)
            guard let goal = canvas.goal(for: "moved") else { return }
            let x = track.x + track.width * min(goal.limit / 100, 1)
            canvas.stroke(.line(Point(x, track.y - 4), Point(x, track.maxY + 4)), .accent, width: 2)
            canvas.textIfFree("goal: \(goal.limitText)", at: track.right.moved(-5, 0), .small, .text, anchor: .end)
        }
    }

    private func drawLegend(on canvas: Canvas) {
        let start = canvas.pick(Point(326, 276), narrow: Point(0, 213))
        if !isModulo {
            canvas.text("Each label or dot around the ring is a node's point.", at: start, .small, maxWidth: 352)
        }
        guard ownRun != nil else { return }
        canvas.text(
            "The lighter part of a bar is what the node took over.", at: start.moved(0, 15), .small, maxWidth: 352)
    }

    func name(of id: Int) -> String { store.members.first { $0.id == id }?.name ?? "a node that has left" }

    /// A running node's last outage, if it began in this step.
    func pastOutage(of member: Member) -> Node.Outage? {
        member.outages.last.flatMap { member.process == .running && $0.start >= stepStart ? $0 : nil }
    }

    var isModulo: Bool { (store.lastRun?.strategy ?? store.strategy) == "ROUND_ROBIN" && ring?.followsPoints == false }
    var largest: Double { store.members.map(\.size).max() ?? 0 }
    var joinedCount: Int { store.members.count { !$0.isJoining } }
    /// The number of unavailable partitions, including those on nodes whose failure the monitor has not detected yet.
    var unavailable: Int { store.members.reduce(0) { $0 + ($1.process == .running ? 0 : $1.partitions) } }
    private var isDataMissing: Bool { store.hasData && unavailable > 0 }

    package var headlines: [Headline] {
        guard !store.members.isEmpty else { return [] }
        if let rows { return rows.headlines }
        if aspect == .gossip, let rumour = store.rumour {
            let others = store.members.count - 1
            return [
                Headline(
                    "\(rumour.knownBy.count) of \(others)", "Nodes that know \(name(of: rumour.newcomer))",
                    measure: "known")
            ]
        }
        if aspect == .gossip {
            let running = store.members.count { $0.process == .running }
            return [Headline("\(running) of \(store.members.count)", "Running nodes")]
        }
        guard let ring else {
            let active = "\(store.activeCount) of \(joinedCount)"
            return [Headline(active, "Active nodes", isFailure: !store.isHealthy, measure: "active")]
        }
        var headlines: [Headline] = []
        if isDataMissing {
            headlines.append(
                Headline("\(unavailable)", "Unavailable partitions", isFailure: true, measure: "unavailable"))
        }
        if let moves = ring.moves, moves.isPreview {
            headlines.append(Headline(Figure.percent(moves.share), "Keys that would move"))
        } else if let run = ownRun {
            let label = run.isInProgress ? "Keys moved so far" : "Keys moved"
            headlines.append(Headline(Figure.percent(run.share), label, measure: "moved"))
        }
        let balance =
            store.hasData
            ? Headline(Figure.percent(store.imbalance), "Imbalance", measure: "imbalance")
            : Headline(Figure.percent(largest / 100), "Fullest node vs. average", measure: "largest")
        guard let run = ownRun, !run.isInProgress, ring.moves == nil else { return headlines + [balance] }
        return headlines + [balance, Headline(Figure.span(seconds: run.seconds.rounded()), "Rebalance time")]
    }

    package var showsHistory: Bool { aspect == .timeline }

    package var level: Level? {
        if let load { return load.level }
        if aspect == .gossip, let rumour = store.rumour {
            return Level("Nodes that know \(name(of: rumour.newcomer))", Double(rumour.knownBy.count), measure: "known")
        }
        if ring != nil {
            return Level("Imbalance", 100 * store.imbalance, unit: "%", isFailing: isDataMissing, measure: "imbalance")
        }
        return Level("Active nodes", Double(store.activeCount), isFailing: !store.isHealthy, measure: "active")
    }

    package var tables: [SceneTable] {
        if let rows { return [rows.table] }
        var columns = ["node", "state"]
        switch aspect {
        case .data, .partitions, .load: columns += ["partitions", "data", "of the average"]
        case .heartbeats, .timeline: columns += ["last heartbeat"]
        case .gossip: columns += ["news"]
        }
        let rows: [[String]] = store.members.map { member in
            let head = [member.name, member.state]
            switch aspect {
            case .data, .partitions, .load:
                return head + ["\(member.partitions)", Figure.bytes(member.bytes), Figure.percent(member.size / 100)]
            case .heartbeats, .timeline: return head + ["\(member.silence) ago"]
            case .gossip: return head + [gossipStatus(at: member)]
            }
        }
        var tables = [SceneTable("Nodes", columns: columns, rows: rows)]
        if aspect == .partitions, let ring { tables.append(PartitionRows(scene: self, ring: ring).table) }
        if let large = ring?.large, !large.isEmpty {
            let rows = large.map { [$0.name, name(of: $0.mark.node), Figure.percent($0.size / 100)] }
            tables.append(SceneTable("Large partitions", columns: ["key", "node", "of an average node"], rows: rows))
        }
        return tables
    }

    /// Describes whether a node has learned of the newest node.
    func gossipStatus(at member: Member) -> String {
        guard let rumour = store.rumour else { return "knows all nodes" }
        if member.id == rumour.newcomer { return member.isJoining ? "asks its seeds" : "has joined" }
        return rumour.knownBy.contains(member.id) ? "knows \(name(of: rumour.newcomer))" : "has not heard"
    }

    /// At most `limit` nodes in their original order. Unhealthy and leaving nodes are the last to be omitted.
    func selection(limit: Int) -> (shown: [Member], hidden: [Member]) {
        let troubled = store.members.filter { $0.condition != .normal || $0.isLeaving }
        let ids = Set((troubled + store.members.filter { !troubled.contains($0) }).prefix(limit).map(\.id))
        return (store.members.filter { ids.contains($0.id) }, store.members.filter { !ids.contains($0.id) })
    }

    /// Such as "12 more nodes, 3 of them not running".
    static func summary(ofHidden hidden: [Member]) -> (text: String, ink: Ink) {
        let failing = hidden.count { $0.process != .running }
        let text = counted(hidden.count, "more node")
        return failing > 0 ? ("\(text), \(failing) of them not running", .failure) : (text, .dim)
    }
}

/// A view with a row for each node, and with figures of its own.
protocol NodeRows {
    /// Nil if the scene's usual caption applies.
    var caption: String? { get }
    var isFailing: Bool { get }
    var headlines: [Headline] { get }
    var table: SceneTable { get }
    var extents: [Scale: Double] { get }
}

extension Ink {
    /// A store numbers its nodes from 1.
    static func storeNode(_ id: Int) -> Ink { .owner(id - 1) }
}

extension StoreSnapshot {
    /// Whether a node cannot join, because none of its seeds runs.
    var hasOnlySilentSeeds: Bool {
        guard let rumour, rumour.knownBy.isEmpty else { return false }
        return !members.contains { rumour.seeds.contains($0.id) && $0.process == .running }
    }
}

extension StoreSnapshot.Member {
    var ink: Ink { .storeNode(id) }
    var silence: String { "\(Figure.span(seconds: max(silentSeconds.rounded(.down), 1)))" }

    /// A paused node counts as cut off: it is alive, but unreachable.
    var condition: Condition {
        switch process {
        case .down: .down
        case .paused: .cutOff
        case .starting: .starting
        case .running: isJoining ? .starting : .normal
        }
    }

    var state: String {
        switch process {
        case .down: "down"
        case .paused: "paused"
        case .starting: "starting"
        case .running: isJoining ? "joining" : isLeaving ? "leaving" : "running"
        }
    }
}
