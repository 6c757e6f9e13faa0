/// A field of an index or shard key whose bounds are sought.
struct IndexedField {
    let path: [String]
    let isHashed: Bool
    /// The components of the path that are arrays in some document, a bit each.
    let arrays: UInt32

    /// Whether a document may have an array at a component of the path or behind it.
    func hasArrays(from component: Int) -> Bool { arrays >> UInt32(min(component, 31)) != 0 }
}
