import SimKernel

/// A write's position in the total order of last-writer-wins.
struct Stamp: Sendable, Hashable, Comparable {
    let clock: ClockReading
    /// Breaks ties, by the index of the site's region in the store's list.
    let site: Int
    /// The write's sequence number at its site.
    let number: UInt32

    static func < (left: Self, right: Self) -> Bool {
        if left.clock != right.clock { return left.clock < right.clock }
        return (left.site, left.number) < (right.site, right.number)
    }
}

/// A register whose largest stamp wins: the LWW-register (Shapiro et al. 2011, specification 8).
///
/// It converges but forgets the writes that it drops; only the store's ledger records them.
struct LastWriterRegister: Sendable, Hashable {
    private(set) var stamp: Stamp
    /// The write's index in the store's ledger.
    private(set) var write: Int

    init(_ write: Int, _ stamp: Stamp) {
        self.write = write
        self.stamp = stamp
    }

    /// Keeps the write with the larger stamp. Returns the losing write, or nil if both are the same.
    @discardableResult
    mutating func join(_ other: Self) -> Int? {
        if other.write == write { return nil }
        guard stamp < other.stamp else { return other.write }
        defer { self = other }
        return write
    }

    func hash(into trace: inout TraceHash) { trace.combine(UInt64(write)) }
}
