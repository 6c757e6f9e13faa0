import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

extension Platform {
    /// Cuts the link between two regions, or all links of one region.
    mutating func partitionRegions(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let first = try arguments.region(0)
        guard arguments.value(1) != nil else {
            guard !regions.network.cuts.contains(.isolated(first)) else {
                throw .illegalOperation(
                    "\(first) is already cut off from all regions. regions.partitions() lists cuts.")
            }
            regions.network.cut(.isolated(first))
            return partitionReply
        }
        let second = try arguments.region(1)
        guard first != second else { throw .badValue("regions.partition needs two different regions.") }
        guard regions.network.connects(first, second) else {
            throw .illegalOperation(
                "\(first) and \(second) are already cut off from each other. regions.partitions() lists cuts.")
        }
        regions.network.cut(.link(first, second))
        return partitionReply
    }

    /// Restores one link, all links of a region, or all links.
    mutating func healRegions(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let first = arguments.value(0) == nil ? nil : try arguments.region(0)
        let second = arguments.value(1) == nil ? nil : try arguments.region(1)
        let healed = regions.network.heal { cut in
            switch (first, second) {
            case (let a?, let b?): cut == .link(a, b) || cut == .link(b, a)
            case (let a?, nil): cut.touches(a)
            default: true
            }
        }
        guard healed > 0 else {
            let what = [first, second].compactMap(\.self).joined(separator: " and ")
            throw .illegalOperation(
                "No link is cut\(what.isEmpty ? "" : " at " + what). regions.partitions() lists cuts.")
        }
        for index in regions.stores.indices { scheduleAntiEntropy(store: index) }
        return partitionReply
    }

    package var regionCuts: [RegionNetwork.Cut] { regions.network.cuts }

    private var partitionReply: BSONValue {
        ["ok": 1, "partitions": .array(regions.network.cuts.map { .document($0.document) })]
    }
}
