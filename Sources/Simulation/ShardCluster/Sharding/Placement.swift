package import BSON
package import QueryLanguage

/// A router's view of where a namespace's documents are.
package enum Placement: Sendable {
    /// On the primary shard of its database.
    case unsharded(ShardID)
    case sharded(RoutingTable)

    package var table: RoutingTable? {
        if case .sharded(let table) = self { table } else { nil }
    }
}

extension Cluster {
    /// Where a router sends a request for a namespace, by its cached routing table; nil if the database does not exist.
    ///
    /// The first use of a sharded collection reads its table from the config servers, which counts as a refresh.
    package mutating func placement(of name: Namespace, router: Int = 0) -> Placement? {
        if let table = routers[router].tables[name] { return .sharded(table) }
        if catalog.collections.contains(name) {
            refresh(name, router: router)
            return routers[router].tables[name].map(Placement.sharded)
        }
        return catalog.database(name.database).map { .unsharded($0.primary) }
    }

    /// The shards that a request with these shard key intervals targets, or all that own chunks if they are nil. The router
    /// refreshes its table if a shard refuses it as stale.
    ///
    /// - Throws: NamespaceNotFound (26) if the database does not exist.
    package mutating func shardsOwning(
        _ name: Namespace, _ intervals: [KeyRange]?, router: Int = 0
    ) throws(CommandError) -> [ShardID] {
        try shardsOwning(name, router: router) { table in
            intervals.map(table.shards(owning:)) ?? table.chunks.shards
        }
    }

    /// The shards that a filter targets. The filter's bounds are calculated again after a refresh, because the shard key may
    /// have changed. Nil if the database does not exist.
    mutating func shardsOwning(
        _ name: Namespace, matching matcher: Matcher, router: Int
    ) throws(CommandError) -> [ShardID]? {
        guard placement(of: name, router: router) != nil else { return nil }
        return try? shardsOwning(name, router: router) { $0.shards(matching: matcher) }
    }

    private mutating func shardsOwning(
        _ name: Namespace, router: Int, _ owners: (RoutingTable) -> [ShardID]
    ) throws(CommandError) -> [ShardID] {
        while true {
            guard let placement = placement(of: name, router: router) else {
                throw .namespaceNotFound("database \(name.database) not found")
            }
            let targets: [ShardID]
            switch placement {
            case .unsharded(let primary): targets = [primary]
            case .sharded(let table): targets = owners(table)
            }
            if accept(placement, of: name, from: targets, router: router) { return targets }
        }
    }

    /// The shard that owns a shard key, or the whole unsharded collection.
    package mutating func shardOwning(
        _ name: Namespace, key: KeyString, router: Int = 0
    ) throws(CommandError) -> ShardID {
        while true {
            guard let placement = placement(of: name, router: router) else {
                throw .namespaceNotFound("database \(name.database) not found")
            }
            let target: ShardID
            switch placement {
            case .unsharded(let primary): target = primary
            case .sharded(let table): target = table.shard(owning: key)
            }
            if accept(placement, of: name, from: CollectionOfOne(target), router: router) { return target }
        }
    }

    /// Whether the shards accept a request that was routed by this placement. A refusal is a StaleConfig error (13388), after
    /// which the router refreshes its table.
    package mutating func accept(
        _ placement: Placement, of name: Namespace, from targets: some Sequence<ShardID>, router: Int
    ) -> Bool {
        if let table = placement.table, catalog.collections.read(name, { $0.table === table }) == true { return true }
        guard let entry = catalog.collections[name] else {
            guard placement.table != nil else { return true }
            routers[router].staleConfigErrors += 1
            routers[router].tables[name] = nil
            return false
        }
        guard let table = placement.table, table.generation == entry.generation else {
            return refuse(name, router: router)
        }
        let current = targets.allSatisfy { shard in
            table.chunks.version(of: shard).major == entry.chunks.version(of: shard).major
        }
        return current || injectedBugs.contains(.skippedFence) ? true : refuse(name, router: router)
    }

    private mutating func refuse(_ name: Namespace, router: Int) -> Bool {
        routers[router].staleConfigErrors += 1
        refresh(name, router: router)
        return false
    }

    private mutating func refresh(_ name: Namespace, router: Int) {
        routers[router].refreshes += 1
        routers[router].tables[name] = catalog.collections[name]?.table
    }
}
