import BSON
import PlatformCore
import ShardCluster
import SimKernel

/// The links between regions, and which of them are cut.
package struct RegionNetwork: Sendable, Hashable {
    package enum Cut: Sendable, Hashable {
        case link(String, String)
        /// A region that is cut off from all others.
        case isolated(String)

        func separates(_ a: String, _ b: String) -> Bool {
            switch self {
            case .link(let first, let second): first == a && second == b || first == b && second == a
            case .isolated(let region): region == a || region == b
            }
        }

        func touches(_ region: String) -> Bool {
            switch self {
            case .link(let first, let second): first == region || second == region
            case .isolated(let isolated): isolated == region
            }
        }

        var document: BSONDocument {
            switch self {
            case .link(let first, let second): ["between": [.string(first), .string(second)]]
            case .isolated(let region): ["isolated": .string(region)]
            }
        }
    }

    /// Oldest first.
    private(set) var cuts: [Cut] = []

    func connects(_ a: String, _ b: String) -> Bool {
        a == b || !cuts.contains { $0.separates(a, b) }
    }

    func oneWay(_ a: String, _ b: String) -> Micros { RegionLatency.oneWay(from: a, to: b) }

    mutating func cut(_ cut: Cut) { cuts.append(cut) }

    /// Removes the chosen cuts, and returns how many there were.
    mutating func heal(_ chosen: (Cut) -> Bool) -> Int {
        let before = cuts.count
        cuts.removeAll(where: chosen)
        return before - cuts.count
    }

    func hash(into trace: inout TraceHash) {
        for cut in cuts { trace.combine(cut.document) }
    }
}
