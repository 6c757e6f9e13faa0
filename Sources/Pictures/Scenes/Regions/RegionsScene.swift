import CloudPlatform
package import LabSandbox
import LabViews
import ShardCluster
import Wording

/// A box for each region, with a replica set, multi-leader stores or balancers in them.
package struct RegionsScene: Scene {
    package static let kind = "regions"
    package static let title = "Regions"
    package static let keywords = [
        "regions.store", "regions.put", "regions.users", "regions.report", "regions.partition", "regions.increment",
        "regions.add", "faults.loseRegion", "traffic.global",
    ]

    let snapshot: RegionsSnapshot
    private let focus: Focus
    private var logs: LogEnds?
    private var vectors: VersionVectors?

    package static func subjects(in sandbox: Sandbox) -> [String] { sandbox.platform.regionSubjects(sandbox.cluster) }

    package init(_ sandbox: Sandbox, focus: Focus) {
        snapshot = sandbox.platform.regionsSnapshot(sandbox.cluster, names: focus.names)
        self.focus = focus
        if case .stores(let stores) = snapshot.subject, let store = stores.lastWritten {
            vectors = VersionVectors(of: store, regionNames: snapshot.regions, in: sandbox)
        }
        guard focus.names.contains(LogEnds.part), case .replicaSet(let set) = snapshot.subject,
            let shard = sandbox.cluster.shards.last(where: { $0.name == set.name })
        else { return }
        logs = LogEnds(sandbox.cluster.replicaGroup(of: shard.id), client: set.clients.first, in: sandbox)
    }

    private var content: any RegionContent {
        switch snapshot.subject {
        case .replicaSet(let set): MembersByRegion(replicas: set, snapshot: snapshot, focus: focus, logs: logs)
        case .stores(let stores): StoresByRegion(all: stores, snapshot: snapshot, focus: focus, vectors: vectors)
        case .balancing(let balancing): BalancersByRegion(balancing: balancing, snapshot: snapshot, focus: focus)
        }
    }

    package func draw(on canvas: Canvas, target: Self?) {
        guard !snapshot.regions.isEmpty else { return canvas.placeholder("Nothing spans regions yet.") }
        let content = content
        let map = RegionMap(snapshot, failing: content.failingRegions, hasArcs: content.hasArcs, layout: canvas.layout)
        map.draw(on: canvas, regionCommands: content.commands(region:), linkCommands: content.commands(link:))
        content.draw(on: canvas, map, target: target?.snapshot)
    }

    package var caption: String { snapshot.regions.isEmpty ? "Nothing spans regions yet." : content.caption }
    package var captionIsFailure: Bool {
        logs?.failure != nil || (content as? StoresByRegion)?.merge?.isFailure == true
    }
    package var headlines: [Headline] { snapshot.regions.isEmpty ? [] : content.headlines }
    package var level: Level? { content.level }

    /// `age` and `writes` choose what the headline and the time chart measure.
    package var extraParts: [String] {
        guard case .balancing(let balancing) = snapshot.subject else {
            return ["age", "writes", LogEnds.part, MergedCounts.part]
        }
        return balancing.members.map(\.name)
    }

    package var tables: [SceneTable] {
        let rows: [[String]] = snapshot.links.map { link in
            let ends = "\(snapshot.regions[link.from]) and \(snapshot.regions[link.to])"
            return [ends, Figure.span(ms: link.roundTripMs), link.isCut ? "cut" : "up"]
        }
        return content.tables + [SceneTable("Links", columns: ["Between", "Round trip", "State"], rows: rows)]
    }

    package func events(since earlier: Self) -> [SceneEvent] { content.events(since: earlier.snapshot) }
}

/// The content drawn in the regions' boxes.
protocol RegionContent {
    /// The regions that are preferred if not all regions fit.
    var failingRegions: Set<Int> { get }
    /// Whether the space above the boxes is free for links between regions that are not neighbours.
    var hasArcs: Bool { get }
    var caption: String { get }
    var headlines: [Headline] { get }
    var level: Level? { get }
    var tables: [SceneTable] { get }

    func draw(on canvas: Canvas, _ map: RegionMap, target: RegionsSnapshot?)
    func commands(region: Int) -> [SceneCommand]
    func commands(link: RegionsSnapshot.Link) -> [SceneCommand]
    func events(since earlier: RegionsSnapshot) -> [SceneEvent]
}
