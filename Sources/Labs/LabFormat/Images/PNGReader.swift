/// Reads a PNG's size, and checks that its chunks are complete. It does not decode the pixels.
enum PNGReader {
    static let signature: [UInt8] = [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A]
    /// A chunk's length, type and checksum.
    private static let frameBytes = 12

    static func info(of bytes: [UInt8]) throws(ImageProblem) -> ImageInfo {
        guard bytes.count >= signature.count else { throw .truncated }
        guard bytes.starts(with: signature) else { throw .damaged }
        var rest = bytes.dropFirst(signature.count)
        let header = try chunk(&rest)
        guard header.type.elementsEqual("IHDR".utf8), header.data.count == 13,
            let width = header.data.integer(at: 0, count: 4), let height = header.data.integer(at: 4, count: 4),
            width > 0, height > 0
        else { throw .damaged }
        var (hasPixels, isSideways) = (false, false)
        while true {
            let (type, data) = try chunk(&rest)
            if type.elementsEqual("IEND".utf8) { break }
            if type.elementsEqual("IDAT".utf8) { hasPixels = true }
            // Browsers ignore an orientation that follows the pixels.
            if type.elementsEqual("eXIf".utf8), !hasPixels { isSideways = Exif.isSideways(data) }
        }
        guard hasPixels else { throw .damaged }
        return ImageInfo(format: .png, width: isSideways ? height : width, height: isSideways ? width : height)
    }

    private static func chunk(
        _ rest: inout ArraySlice<UInt8>
    ) throws(ImageProblem) -> (type: ArraySlice<UInt8>, data: ArraySlice<UInt8>) {
        guard rest.count >= frameBytes, let length = rest.integer(at: 0, count: 4) else { throw .truncated }
        let type = rest.dropFirst(4).prefix(4)
        guard type.allSatisfy({ (0x61...0x7A).contains($0 | 0x20) }) else { throw .damaged }
        guard rest.count >= frameBytes + length else { throw .truncated }
        defer { rest = rest.dropFirst(frameBytes + length) }
        return (type, rest.dropFirst(8).prefix(length))
    }
}
