import CEmbeddedLabs

/// The labs, enhancements and courses that are part of the program, by path: `labs/topic/name.md` as they are now, and
/// `released/VERSION/topic/name.md` for editions that earlier releases had.
enum BundledFiles {
    private static let places = Dictionary(
        uniqueKeysWithValues: (0..<bundled_file_count()).compactMap { index in
            bundled_file(index).map { (String(cString: $0.pointee.path), index) }
        })

    /// The paths of all bundled files, sorted.
    static let paths = places.keys.sorted()

    static func bytes(_ path: String) -> [UInt8]? {
        places[path].flatMap(bundled_file).map { file in
            Array(UnsafeBufferPointer(start: file.pointee.bytes, count: file.pointee.length))
        }
    }
}
