import CLabs

/// The labs, enhancements and courses that are part of the program, by path: `labs/topic/name.md` as they are now, and
/// `released/VERSION/topic/name.md` for editions that earlier releases had.
enum BundledFiles {
    private static let places = Dictionary(
        uniqueKeysWithValues: (0..<carried_file_count()).compactMap { index in
            carried_file(index).map { (String(cString: $0.pointee.path), index) }
        })

    /// Sorted.
    static let paths = places.keys.sorted()

    static func bytes(_ path: String) -> [UInt8]? {
        places[path].flatMap(carried_file).map { file in
            Array(UnsafeBufferPointer(start: file.pointee.bytes, count: file.pointee.length))
        }
    }
}
