/// The metadata in which a camera records its orientation.
enum Exif {
    private static let orientationTag = 0x0112
    private static let entryBytes = 12

    /// Whether browsers rotate the image by 90 degrees, which swaps its width and height.
    static func isSideways(_ tiff: ArraySlice<UInt8>) -> Bool {
        let isLittleEndian = tiff.starts(with: "II".utf8)
        func integer(_ offset: Int, _ count: Int) -> Int? {
            tiff.integer(at: offset, count: count, isLittleEndian: isLittleEndian)
        }
        guard integer(2, 2) == 42, let directory = integer(4, 4), let count = integer(directory, 2) else {
            return false
        }
        for index in 0..<min(count, tiff.count / entryBytes) {
            let entry = directory + 2 + index * entryBytes
            if integer(entry, 2) == orientationTag { return (5...8).contains(integer(entry + 8, 2) ?? 1) }
        }
        return false
    }
}

extension ArraySlice<UInt8> {
    /// An unsigned integer of at most four bytes, `offset` bytes after the start; nil if the slice ends before it.
    func integer(at offset: Int, count: Int, isLittleEndian: Bool = false) -> Int? {
        guard offset + count <= self.count else { return nil }
        var value = 0
        for index in 0..<count {
            value = value << 8 | Int(self[startIndex + offset + (isLittleEndian ? count - 1 - index : index)])
        }
        return value
    }
}
