extension RandomAccessCollection {
    /// Binary search for the first element that meets a condition which all later elements meet too; `endIndex` if none does.
    ///
    /// Searching an array's `indices` instead avoids copying elements.
    @inlinable @inline(__always)
    package func partitioningIndex(where isBehind: (Element) -> Bool) -> Index {
        index(startIndex, offsetBy: (0..<count).partitioningIndex { isBehind(self[index(startIndex, offsetBy: $0)]) })
    }
}

extension Range<Int> {
    /// Not generic, so that unoptimised callers also get specialised code.
    @inlinable @inline(__always)
    package func partitioningIndex(where isBehind: (Int) -> Bool) -> Int {
        var low = lowerBound
        var high = upperBound
        while low < high {
            let middle = low + (high - low) / 2
            if isBehind(middle) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}

extension [UInt32] {
    /// The first index of a sorted array whose element is not less than `value`.
    @inlinable
    package func insertionIndex(of value: UInt32) -> Int { indices.partitioningIndex { self[$0] >= value } }
}
