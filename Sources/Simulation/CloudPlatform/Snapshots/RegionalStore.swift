package import BSON
import ShardCluster
import SimKernel

/// A multi-leader store, with the key that was written last.
package struct RegionalStore: Sendable, Equatable {
    package enum Policy: String, Sendable {
        case lastWriterWins, versionVectors, counter, set
    }

    package struct Leader: Sendable, Equatable {
        package let region: Int
        /// Negative if its clock is behind.
        package let skewSeconds: Double
        /// Several for siblings and for the elements of a set; none if it has not heard of the key.
        package let values: [BSONValue]
    }

    package struct Update: Sendable, Equatable {
        package enum Kind: String, Sendable {
            case put, increment, add, remove
        }

        package enum Fate: Sendable, Equatable {
            case visible, overwritten
            case lost(toRegion: Int, byClock: Bool)
        }

        package let number: Int
        package let region: Int
        package let kind: Kind
        package let value: BSONValue
        package let seconds: Double
        /// The time by the leader's clock, if the store orders writes by it.
        package let stampSeconds: Double?
        package let fate: Fate
        /// The regions that it is on its way to, with the share of the distance that it has covered.
        package let underWay: [Int: Double]
    }

    package let name: String
    package let policy: Policy
    package let hasWallClock: Bool
    package let key: String?
    package let leaders: [Leader]
    /// The latest writes to the key, the oldest first.
    package let updates: [Update]
    package let leadersAgree: Bool
}

extension Platform {
    private static let maxStoreWrites = 32

    func regionalStores(_ stores: [MultiLeaderStore], _ positions: inout RegionPositions) -> [RegionalStore] {
        stores.map { store in
            let places: [Int] = store.regions.map { positions.position(of: $0) }
            let key: Int? = store.writes.last?.key
            let leaders: [RegionalStore.Leader] = store.sites.indices.map { site in
                RegionalStore.Leader(
                    region: places[site], skewSeconds: store.sites[site].clock.skew.inSeconds,
                    values: key.map { store.values(store.keys[$0], at: site) } ?? [])
            }
            return RegionalStore(
                name: store.name, policy: RegionalStore.Policy(rawValue: store.policy.rawValue) ?? .lastWriterWins,
                hasWallClock: store.clock == .wall, key: key.map { store.keys[$0] }, leaders: leaders,
                updates: key.map { latestUpdates(of: store, key: $0, places) } ?? [],
                leadersAgree: key.map { key in store.sites.allSatisfy { $0.state(key) == store.sites[0].state(key) } }
                    ?? true)
        }
    }

    private func latestUpdates(of store: MultiLeaderStore, key: Int, _ places: [Int]) -> [RegionalStore.Update] {
        let first = max(store.writes.count - Self.maxStoreWrites, 0)
        return zip(first..., store.fates(from: first)).compactMap { number, resolution in
            let write = store.writes[number]
            guard write.key == key else { return nil }
            let fate: RegionalStore.Update.Fate =
                switch resolution {
                case .visible: .visible
                case .overwritten: .overwritten
                case .lost(let winner, let reason):
                    .lost(toRegion: places[store.writes[winner].site], byClock: reason == .clock)
                }
            var underWay: [Int: Double] = [:]
            let home = store.sites[write.site].region
            for (site, place) in zip(store.sites, places) where site.region != home && store.post.count > 0 {
                let share = Double(now - write.time) / Double(max(regions.network.oneWay(home, site.region), 1))
                if share < 1, regions.network.connects(home, site.region) { underWay[place] = share }
            }
            return RegionalStore.Update(
                number: number, region: places[write.site],
                kind: RegionalStore.Update.Kind(rawValue: write.kind.rawValue) ?? .put, value: write.value,
                seconds: write.time.inSeconds, stampSeconds: write.stamp?.clock.time.inSeconds, fate: fate,
                underWay: underWay)
        }
    }
}
