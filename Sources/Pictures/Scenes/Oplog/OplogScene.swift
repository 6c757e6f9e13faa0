import BSON
import CloudPlatform
package import LabSandbox
import ShardCluster
import SimKernel
import Wording

/// A replica set's writes over time, the part of them that its oplog still has, and how far each member has come.
package struct OplogScene: Scene {
    package static let kind: String = "oplog"
    package static let title: String = "Oplog"
    package static let keywords: [String] = ["mongodump", "mongorestore", "replSetResizeOplog"]

    /// A member, or another set that a backup is restored to.
    struct Row: Sendable, Equatable {
        let name: String
        let member: OplogSnapshot.Member
        /// Nil for a member of the set itself.
        let restore: BackupMarks?
        /// The time up to which it has the set's writes.
        let position: Int64?
    }

    private(set) var set: OplogSnapshot?
    private(set) var rows: [Row] = []
    private(set) var replay: ReplayedEntries?
    let collection: Namespace?
    /// Times are seconds since 1970.
    let now: Int64
    private(set) var start: Int64 = 0
    private(set) var barSeconds: Int64 = 1
    /// The bytes that were written in each bar's time.
    private(set) var writes: [Int64] = []

    private static let maxBars: Int64 = 72
    private static let roundSpans: [Int64] = [1, 2, 5, 10, 20, 30, 60, 120, 180, 300, 600, 900, 1_800, 3_600]

    package static func subjects(in sandbox: Sandbox) -> [String] {
        sandbox.platform.hasCluster ? sandbox.cluster.shards.filter { $0.state != .removed }.map(\.name) : []
    }

    /// Any step can name this scene, but the menu offers it only where the oplog matters.
    package static func isAvailable(in sandbox: Sandbox) -> Bool {
        let cluster = sandbox.cluster
        return (cluster.servers.isInUse || cluster.topology.hasRealisticOplog) && !subjects(in: sandbox).isEmpty
    }

    package init(_ sandbox: Sandbox, focus: Focus) {
        let cluster = sandbox.cluster
        let subjects = Self.subjects(in: sandbox)
        let names = focus.names.filter(subjects.contains)
        let shards = (names.isEmpty ? subjects : names).compactMap { name in cluster.shards.last { $0.name == name }?.id
        }
        now = VirtualDate.seconds(sandbox.now)
        collection = focus.missing(from: subjects).first { $0.contains(".") }.flatMap { try? Namespace(parsing: $0) }
        guard let shard = shards.first else { return }
        let set = cluster.oplogSnapshot(of: shard, collection: collection)
        self.set = set
        for (name, member) in zip(HostLabels.labels(of: set.members.map(\.host)), set.members) {
            rows.append(
                Row(
                    name: name, member: member, restore: nil,
                    position: member.isCurrent ? now : member.window?.upperBound))
        }
        for id in shards.dropFirst().prefix(2) {
            let other = cluster.oplogSnapshot(of: id, collection: collection)
            var time = [other.marks.restored, other.marks.replayed].compactMap { $0?.seconds }.max()
            // What an earlier restore brought has been dropped again.
            if other.leader.documents == 0, time ?? 0 < set.marks.dumped?.seconds ?? 0 { time = nil }
            guard time != nil || !names.isEmpty else { continue }
            rows.append(
                Row(name: other.name, member: other.leader, restore: other.marks, position: time.map { Int64($0) }))
        }
        if focus.names.contains(ReplayedEntries.part), let collection, let accident = set.accident,
            let marks = rows.compactMap(\.restore).first
        {
            replay = ReplayedEntries(of: collection, in: cluster[shard].oplog, around: accident, marks: marks)
        }
        let oldest = (rows.compactMap(\.position) + [windowStart, backup ?? now]).min() ?? now
        let span = max(now - max(set.createdAt, oldest - (now - oldest) / 3), 1)
        barSeconds = Self.roundSpans.first { $0 * Self.maxBars >= span } ?? (span / Self.maxBars / 3_600 + 1) * 3_600
        start = (now - span) / barSeconds * barSeconds
        let totals = stride(from: start, through: now + barSeconds, by: Int(barSeconds)).map(
            cluster[shard].oplog.bytesWritten(before:))
        writes = zip(totals, totals.dropFirst()).map { max(0, $1 - $0) }
    }

    package var extraParts: [String] { collection.map { [$0.text, ReplayedEntries.part] } ?? [] }

    /// The bytes of a full bar. A single burst is cut off, so that it does not flatten all other bars.
    static func fullBar(of bars: [Int64]) -> Int64 {
        let highest = bars.filter { $0 > 0 }.sorted().suffix(2)
        return min(highest.last ?? 1, 2 * (highest.first ?? 1))
    }

    var windowStart: Int64 { self.set?.leader.window?.lowerBound ?? now }
    var backup: Int64? { self.set?.marks.dumped.map { Int64($0.seconds) } }

    package func draw(on canvas: Canvas, target: Self?) {
        guard let set else { return canvas.placeholder(caption) }
        OplogDrawing(scene: self, set: set, canvas: canvas).draw()
    }
}
