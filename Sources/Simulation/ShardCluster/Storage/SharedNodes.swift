/// References to the children of a block that is about to be copied or freed.
enum SharedNodes {
    /// Prefetches the referenced nodes. Changing their reference counts one by one would wait for memory each time, because
    /// no later read can overtake an atomic operation.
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
