import SimKernel

/// Concurrent values, each tagged with the dot that created it, and a version vector of all updates seen.
///
/// If a write replaces its client's context, the values are siblings under dotted version vectors (Preguiça, Baquero,
/// Almeida, Fonte, Gonçalves 2010). If an add or remove replaces the element's own dots, this is the optimised
/// observed-remove set without tombstones (Bieniusa et al. 2012, after Shapiro et al. 2011). `join` is commutative,
/// associative and idempotent, so reordered or duplicated deliveries give the same result.
struct DottedSet: Sendable, Hashable {
    struct Entry: Sendable, Hashable {
        let dot: Dot
        /// The write's index in the store's ledger.
        let write: Int
    }

    /// In the order of dots.
    private(set) var entries: [Entry] = []
    private(set) var seen: VersionVector

    init(sites: Int) { seen = VersionVector(sites: sites) }

    /// A site's next write, which replaces what the context covers.
    mutating func put(_ write: Int, at site: Int, replacing context: VersionVector) {
        seen.join(context)
        seen[site] += 1
        entries.removeAll { context.covers($0.dot) }
        insert(Entry(dot: Dot(site: site, counter: seen[site]), write: write))
    }

    /// A site's next write, which replaces the entries that are chosen.
    mutating func put(_ write: Int, at site: Int, replacing chosen: (Entry) -> Bool) {
        seen[site] += 1
        entries.removeAll(where: chosen)
        insert(Entry(dot: Dot(site: site, counter: seen[site]), write: write))
    }

    /// Removes observed entries. Concurrent adds at other sites survive.
    mutating func remove(_ chosen: (Entry) -> Bool) {
        entries.removeAll(where: chosen)
    }

    mutating func join(_ other: Self) {
        let mine = entries.filter { entry in other.entries.contains(entry) || !other.seen.covers(entry.dot) }
        let theirs = other.entries.filter { entry in !entries.contains(entry) && !seen.covers(entry.dot) }
        entries = (mine + theirs).sorted { $0.dot < $1.dot }
        seen.join(other.seen)
    }

    private mutating func insert(_ entry: Entry) {
        let place = entries.firstIndex { entry.dot < $0.dot } ?? entries.count
        entries.insert(entry, at: place)
    }

    func hash(into trace: inout TraceHash) {
        seen.hash(into: &trace)
        for entry in entries { trace.combine(UInt64(entry.write)) }
    }
}
