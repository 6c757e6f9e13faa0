/// Speeds up copying and freeing a tree block by prefetching its children.
enum SharedNodes {
    /// Prefetches the referenced nodes. Changing their reference counts one by one would stall on each cache miss,
    /// because later reads cannot be reordered before an atomic operation.
    ///
    /// - Parameter references: words that contain an object's address or zero.
    @inline(__always)
    static func prefetch(_ references: UnsafeMutableRawPointer, count: Int) {
        let words = references.assumingMemoryBound(to: UInt.self)
        var read: UInt = 0
        for index in 0..<count {
            guard let object = UnsafePointer<UInt>(bitPattern: words[index]) else { continue }
            read |= object.pointee
        }
        keep(read)
    }

    /// Keeps the compiler from removing the reads.
    @inline(never) @_optimize(none)
    private static func keep(_ value: UInt) {}
}
