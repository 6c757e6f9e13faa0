extension RandomAccessCollection {
    /// Binary search for the first element that meets a condition which all later elements meet too; `endIndex` if none does.
    ///
    /// Searching an array's `indices` instead avoids copying elements.
    @inlinable @inline(__always)
    package func partitioningIndex(where isBehind: (Element) -> Bool) -> Index {
        var (low, count) = (startIndex, count)
        while count > 0 {
            let half = count / 2
            let middle = index(low, offsetBy: half)
            if isBehind(self[middle]) {
                count = half
            } else {
                low = index(after: middle)
                count -= half + 1
            }
        }
        return low
    }
}
