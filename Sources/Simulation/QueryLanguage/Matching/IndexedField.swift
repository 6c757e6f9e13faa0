/// A field of an index or shard key for which bounds are computed.
struct IndexedField {
    let path: [String]
    let isHashed: Bool
    /// A bit mask of the path's components that are arrays in some document.
    let arrays: UInt32

    /// Whether a document may have an array at a component of the path or after it.
    func hasArrays(from component: Int) -> Bool { arrays >> UInt32(min(component, 31)) != 0 }
}
