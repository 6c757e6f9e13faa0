package import ShardCluster
import SimKernel
import Wording

extension TimelinePicture {
    /// A cluster's history, optionally only its last `last` seconds and only one collection's migrations.
    package init(_ cluster: Cluster, last: Double? = nil, namespace: String? = nil) {
        self.init(Self.lanes(of: cluster, namespace: namespace), now: cluster.now.inSeconds, last: last)
    }

    static func lanes(of cluster: Cluster, namespace: String?) -> [Lane] {
        TimelineReader(cluster).lanes() + migrations(in: cluster, of: namespace)
    }

    /// One lane per pair of shards. A shard takes part in one migration at a time, so bars never overlap.
    private static func migrations(in cluster: Cluster, of namespace: String?) -> [Lane] {
        var bars: [(lane: String, bar: Bar)] = []
        for (move, phases) in moves(in: cluster) where namespace == nil || move.namespace == namespace {
            let size = move.documents > 0 ? ", \(Figure.count(move.documents)) documents" : ""
            let range = "[\(move.low), \(move.high)) of \(move.namespace)"
            let bar = Bar(
                start: move.start, end: move.end, text: "\(range)\(size)", phases: phases, hasFailed: move.hasFailed)
            bars.append(("\(move.from) to \(move.to)", bar))
        }
        return bars.grouped(by: \.lane).map { Lane(.migrations, $0.name, bars: $0.elements.map(\.bar)) }
    }

    private static func moves(in cluster: Cluster) -> [(MigrationPicture, [Bar.Phase])] {
        let steps =
            cluster.migrations.history.map { record in
                phases(record.completedSteps) + [Bar.Phase(record.lastStep, until: record.end)]
            }
            + cluster.migrations.active.map {
                phases($0.completedSteps) + [Bar.Phase($0.phase.step, until: cluster.now)]
            }
        return Array(zip(MigrationPicture.all(in: cluster), steps))
    }

    private static func phases(_ steps: [Migration.CompletedStep]) -> [Bar.Phase] {
        steps.map { Bar.Phase($0.step, until: $0.end) }
    }
}

extension TimelinePicture.Bar.Phase {
    /// The names that MongoDB's manual uses.
    fileprivate init(_ step: Migration.Step, until end: Micros) {
        let (name, isCritical) =
            switch step {
            case .registering: ("registering", false)
            case .waitingForRangeDeletion: ("waiting for the range deleter", false)
            case .cloning: ("cloning", false)
            case .catchingUp: ("catching up", false)
            case .criticalSection: ("critical section", true)
            case .committing: ("committing", true)
            case .undecided: ("undecided", true)
            case .releasing: ("releasing", false)
            }
        self.init(name: name, end: end.inSeconds, isCritical: isCritical)
    }
}

/// Turns a cluster's log into lanes: one per replica set, per host that was down, and per fault.
private struct TimelineReader {
    let cluster: Cluster
    private var sets: [(set: SetRef, spans: ElectionSpans)] = []
    private var downs = TimelineBars<NodeID, NodeID>()
    private var faults = TimelineBars<String, UInt32>()

    init(_ cluster: Cluster) {
        self.cluster = cluster
        for entry in cluster.timeline.entries { read(entry) }
    }

    func lanes() -> [TimelinePicture.Lane] {
        let elections = sets.map { set, spans in
            var spans = spans
            spans.finish()
            return TimelinePicture.Lane(.elections, cluster[set].name, bars: spans.bars, marks: spans.marks)
        }
        return elections
            + downs.lanes().map { TimelinePicture.Lane(.members, cluster.shortName(of: $0), bars: $1) }
            + faults.lanes().map { TimelinePicture.Lane(.faults, $0, bars: $1) }
    }

    private mutating func read(_ entry: TimelineEntry) {
        let time = entry.time.inSeconds
        switch entry.kind {
        case .faultBegan(let fault):
            faults.begin(cluster.title(of: fault), id: fault.id, at: time, text: cluster.title(of: fault))
            if case .paused(.member(let set, let member)) = fault.kind {
                change(set) { $0.paused(member, at: time) }
            }
        case .faultEnded(let fault):
            faults.end(id: fault.id, at: time)
            if case .paused(.member(let set, let member)) = fault.kind {
                change(set) { $0.resumed(member, at: time) }
            }
        default:
            guard let set = entry.set else { return }
            let node = NodeID.member(set, entry.member ?? 0)
            let host = cluster.shortName(of: node)
            switch entry.kind {
            case .memberDown: downs.begin(node, id: node, at: time, text: "\(host) is down")
            case .memberUp: downs.end(id: node, at: time)
            default: break
            }
            change(set) { $0.read(entry, host: host) }
        }
    }

    private mutating func change(_ set: SetRef, _ body: (inout ElectionSpans) -> Void) {
        if let place = sets.firstIndex(where: { $0.set == set }) { return body(&sets[place].spans) }
        var spans = ElectionSpans(firstPrimary: cluster.timeline.firstPrimary(of: set))
        body(&spans)
        sets.append((set, spans))
    }
}

/// Bars by name, in order of first appearance. Open ones are found by their id.
struct TimelineBars<Name: Equatable, ID: Equatable> {
    private var names: [Name] = []
    private var bars: [[TimelinePicture.Bar]] = []
    private var open: [(id: ID, lane: Int, place: Int)] = []

    mutating func begin(_ name: Name, id: ID, at time: Double, text: String) {
        guard !open.contains(where: { $0.id == id }) else { return }
        let lane = names.firstIndex(of: name) ?? names.count
        if lane == names.count {
            names.append(name)
            bars.append([])
        }
        open.append((id, lane, bars[lane].count))
        bars[lane].append(.init(start: time, end: nil, text: text))
    }

    mutating func end(id: ID, at time: Double) {
        guard let known = open.firstIndex(where: { $0.id == id }) else { return }
        let (_, lane, place) = open.remove(at: known)
        let bar = bars[lane][place]
        bars[lane][place] = .init(start: bar.start, end: time, text: bar.text)
    }

    func lanes() -> [(Name, [TimelinePicture.Bar])] { Array(zip(names, bars)) }
}
