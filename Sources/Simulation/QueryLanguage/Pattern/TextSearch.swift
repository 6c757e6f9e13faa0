/// Substring search in linear time (Knuth, Morris and Pratt, 1977).
///
/// Positions are byte offsets. In UTF-8 a match can only begin at a character boundary.
package struct TextSearch: Sendable {
    package let needle: [UInt8]
    /// For each prefix, the length of its longest proper prefix that is also its suffix.
    private let borders: [Int]

    package init(_ needle: [UInt8]) {
        self.needle = needle
        var borders = [Int](repeating: 0, count: needle.count)
        var length = 0
        for index in needle.indices.dropFirst() {
            while length > 0, needle[index] != needle[length] { length = borders[length - 1] }
            if needle[index] == needle[length] { length += 1 }
            borders[index] = length
        }
        self.borders = borders
    }

    /// The offset of the first match that begins at or after `start` and ends at or before `end`. An empty needle
    /// matches anywhere, including at the end.
    package func firstMatchOffset(in bytes: [UInt8], from start: Int = 0, to end: Int? = nil) -> Int? {
        let end = end ?? bytes.count
        guard start + needle.count <= end else { return nil }
        if needle.isEmpty { return start }
        var length = 0
        for index in start..<end {
            while length > 0, bytes[index] != needle[length] { length = borders[length - 1] }
            if bytes[index] == needle[length] { length += 1 }
            if length == needle.count { return index + 1 - length }
        }
        return nil
    }
}
