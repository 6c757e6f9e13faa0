/// The largest size of a collection's file on each member. A file reuses its free space, but does not shrink by itself.
package struct FileSizes: Sendable {
    private var largest: Int64 = 0
    /// For the members that have compacted or copied the file, its largest size since then.
    private var rewritten: [(member: Int, largest: Int64)] = []

    package init() {}

    subscript(member: Int) -> Int64 { rewritten.first { $0.member == member }?.largest ?? largest }

    /// Must be called before the data shrinks.
    mutating func grow(to bytes: Int64) {
        largest = max(largest, bytes)
        for index in rewritten.indices { rewritten[index].largest = max(rewritten[index].largest, bytes) }
    }

    package mutating func rewrite(on member: Int) {
        rewritten = rewritten.filter { $0.member != member } + [(member, 0)]
    }
}

extension StoredCollection {
    /// The weighted size of the unused part of a member's file, if files keep their sizes.
    @inline(__always)
    package func freeBytes(on member: Int) -> Int64 { weight.scaled(max(0, files[member] - dataBytes)) }
}
