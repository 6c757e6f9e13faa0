import CZlib
import NIOCore

/// Compression with zlib.
enum Deflate {
    enum Level: Int32 {
        case fastest = 1
        case standard = 6
        case smallest = 9
    }

    /// The values are zlib's `windowBits` for a window of 32 KiB.
    enum Format: Int32 {
        case gzip = 31
        /// Without header and checksum, as in a zip archive.
        case raw = -15
    }

    private static let memoryLevel: Int32 = 8

    /// Nil if zlib runs out of memory, or the input has 2 GiB or more.
    static func compress(_ input: ByteBuffer, as format: Format, level: Level) -> ByteBuffer? {
        guard input.readableBytes < Int32.max else { return nil }
        // zlib keeps the stream's address.
        return withUnsafeTemporaryAllocation(of: z_stream.self, capacity: 1) { memory in
            guard let stream = memory.baseAddress else { return nil }
            stream.initialize(to: z_stream())
            var status = deflateInit2_(
                stream, level.rawValue, Z_DEFLATED, format.rawValue, memoryLevel, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
                Int32(MemoryLayout<z_stream>.size))
            guard status == Z_OK else { return nil }
            defer { deflateEnd(stream) }
            let capacity = Int(deflateBound(stream, uLong(input.readableBytes)))
            var output = ByteBuffer()
            output.writeWithUnsafeMutableBytes(minimumWritableBytes: capacity) { target in
                input.withUnsafeReadableBytes { source in
                    stream.pointee.next_in = UnsafeMutablePointer(
                        mutating: source.bindMemory(to: Bytef.self).baseAddress)
                    stream.pointee.avail_in = uInt(source.count)
                    stream.pointee.next_out = target.bindMemory(to: Bytef.self).baseAddress
                    stream.pointee.avail_out = uInt(capacity)
                    status = deflate(stream, Z_FINISH)
                }
                return Int(stream.pointee.total_out)
            }
            return status == Z_STREAM_END ? output : nil
        }
    }

    /// CRC-32.
    static func checksum(_ input: ByteBuffer) -> UInt32 {
        input.withUnsafeReadableBytes { UInt32(crc32_z(0, $0.bindMemory(to: Bytef.self).baseAddress, $0.count)) }
    }
}
