/// The long strings that `+=` has made and that were not stored elsewhere since. Appending to them copies nothing.
///
/// They are identified by length. Addresses would be exact, but they differ between runs, and step counts must not.
struct UnsharedStrings: Sendable {
    /// Copying a string up to this length is covered by the steps of the assignment.
    static let minBytes = 65_536
    private static let maxCount = 16

    private var lengths: [Int] = []

    mutating func insert(_ length: Int) {
        guard length > Self.minBytes else { return }
        if lengths.count == Self.maxCount { lengths.removeFirst() }
        lengths.append(length)
    }

    /// False if no such string is known.
    @discardableResult
    mutating func remove(_ length: Int) -> Bool {
        guard length > Self.minBytes, let index = lengths.firstIndex(of: length) else { return false }
        lengths.remove(at: index)
        return true
    }
}
