import PlatformCore
import ShardCluster
import Signatures
import SimKernel
import Wording

/// An index that was dropped or hidden while a query needed it.
struct LostIndex: Sendable {
    fileprivate let name: String
    fileprivate let time: Micros
    fileprivate let examinedBefore: Double
    /// Nil if the query failed.
    fileprivate let examinedAfter: Double?
    fileprivate var isOnlyHidden: Bool
}

extension LoadQuery {
    /// Call this when the query has a new plan. Hiding an index is a test, so it counts only while the query is slow.
    mutating func noteLostIndex(since earlier: QueryProfile, isRunning: Bool, in cluster: Cluster) {
        func isMuchSlower(than examined: Double) -> Bool {
            error != nil || profile.examined > Double(RiskKind.maxScanGrowth) * max(examined, 1)
        }
        let namespace = template.namespace
        if let lost = lostIndex, lost.isOnlyHidden {
            lostIndex?.isOnlyHidden = cluster.isHidden(index: lost.name, of: namespace) != nil
            if !isMuchSlower(than: lost.examinedBefore) { lostIndex = nil }
        }
        guard isRunning, offeredRate > 0, isMuchSlower(than: earlier.examined),
            let index = earlier.plan.indexes.first(where: { cluster.isHidden(index: $0, of: namespace) != false })
        else { return }
        lostIndex = LostIndex(
            name: index, time: cluster.now, examinedBefore: earlier.examined,
            examinedAfter: error == nil ? profile.examined : nil,
            isOnlyHidden: cluster.isHidden(index: index, of: namespace) != nil)
    }

    var lostIndexCause: RiskCause? {
        guard let lost = lostIndex else { return nil }
        return RiskCause(.droppedIndex, key: "\(lost.time)", severity: lost.isOnlyHidden ? 0 : 1) {
            let before = Figure.grouped(lost.examinedBefore.rounded())
            let harm = lost.examinedAfter.map {
                "examined \(Figure.grouped($0.rounded())) keys and documents instead of \(before)"
            }
            return [(lost.name, "Without the index \(lost.name), \"\(name)\" \(harm ?? "failed").")]
        }
    }
}

extension QueryProfile {
    fileprivate var examined: Double { total { $0.keys + $0.documents } }
}
