/// Reads a JPEG's size, and checks that its segments are complete. It does not decode the pixels.
enum JPEGReader {
    static let signature: [UInt8] = [0xFF, 0xD8, 0xFF]

    private enum Marker {
        /// Baseline, extended and progressive.
        static let frames: ClosedRange<UInt8> = 0xC0...0xC2
        /// Lossless, hierarchical and arithmetic coding, which browsers do not decode.
        static let otherFrames: Set<UInt8> = [0xC3, 0xC5, 0xC6, 0xC7, 0xC9, 0xCA, 0xCB, 0xCD, 0xCE, 0xCF]
        static let restarts: ClosedRange<UInt8> = 0xD0...0xD7
        static let end: UInt8 = 0xD9
        static let scan: UInt8 = 0xDA
        static let exif: UInt8 = 0xE1
    }

    static func info(of bytes: [UInt8]) throws(ImageProblem) -> ImageInfo {
        var rest = bytes.dropFirst(2)
        var (width, height, hasPixels) = (0, 0, false)
        var isSideways: Bool?
        while case let marker = try nextMarker(&rest), marker != Marker.end {
            guard let length = rest.integer(at: 0, count: 2), length <= rest.count else { throw .truncated }
            guard length >= 2 else { throw .damaged }
            let data = rest.prefix(length).dropFirst(2)
            rest = rest.dropFirst(length)
            if Marker.frames.contains(marker), width == 0 {
                (height, width) = (data.integer(at: 1, count: 2) ?? 0, data.integer(at: 3, count: 2) ?? 0)
            } else if Marker.otherFrames.contains(marker) {
                throw .otherFormat("a JPEG variant that browsers cannot show")
            } else if marker == Marker.exif, !hasPixels, isSideways == nil, data.starts(with: "Exif\0".utf8) {
                isSideways = Exif.isSideways(data.dropFirst(6))
            }
            if marker == Marker.scan { hasPixels = true }
        }
        guard width > 0, height > 0, hasPixels else { throw .damaged }
        if isSideways == true { swap(&width, &height) }
        return ImageInfo(format: .jpeg, width: width, height: height)
    }

    /// Skips padding and compressed pixels, in which 0xFF is followed by zero or a restart marker.
    private static func nextMarker(_ rest: inout ArraySlice<UInt8>) throws(ImageProblem) -> UInt8 {
        while let start = rest.offset(of: 0xFF), start + 1 < rest.endIndex {
            let marker = rest[start + 1]
            rest = rest[(marker == 0xFF ? start + 1 : start + 2)...]
            if marker != 0, marker != 0xFF, !Marker.restarts.contains(marker) { return marker }
        }
        throw .truncated
    }
}
