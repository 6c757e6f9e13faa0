import CZlib

/// Reads gzip files that ShardLab has written. It trusts their stated size, so it must not be used for users' files.
package enum Gzip {
    /// Nil if the bytes are not one complete gzip member.
    package static func decompress(_ bytes: [UInt8]) -> [UInt8]? {
        guard bytes.starts(with: [0x1F, 0x8B]) else { return nil }
        // gzip ends with the length of the original.
        let count = bytes.suffix(4).reversed().reduce(0) { $0 << 8 | Int($1) }
        var input = bytes
        var output = [UInt8](repeating: 0, count: count)
        var stream = z_stream()
        let status = input.withUnsafeMutableBufferPointer { source in
            output.withUnsafeMutableBufferPointer { target in
                stream.next_in = source.baseAddress
                stream.avail_in = uInt(source.count)
                stream.next_out = target.baseAddress
                stream.avail_out = uInt(count)
                return withUnsafeMutablePointer(to: &stream) { stream in
                    inflateInit2_(stream, 16 + MAX_WBITS, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
                    defer { inflateEnd(stream) }
                    return inflate(stream, Z_FINISH)
                }
            }
        }
        return status == Z_STREAM_END ? output : nil
    }
}
