extension BSONDocument {
    /// Whether documents and arrays are nested deeper than `BSONLimits.depth`.
    package var isTooDeep: Bool { isDeeper(than: BSONLimits.depth) }

    /// Whether it has more levels of documents and arrays than this, counting itself. Constant time for a short document.
    package func isDeeper(than levels: Int) -> Bool {
        guard bytes.count / Self.minLevelBytes >= levels else { return false }
        return withCursor { Self.isDeeper(&$0, than: levels) }
    }

    /// The smallest size of a nested document: type, the name's zero byte, length and terminator.
    private static let minLevelBytes = 7

    private static func isDeeper(_ cursor: inout BSONCursor, than levels: Int) -> Bool {
        if levels < 1 { return true }
        while cursor.next() {
            guard cursor.type == .document || cursor.type == .array else { continue }
            var inner = cursor.nested
            if isDeeper(&inner, than: levels - 1) { return true }
        }
        return false
    }
}
