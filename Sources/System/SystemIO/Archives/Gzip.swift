import CZlib

package enum Gzip {
    package enum Failure: Error {
        case tooLarge
        /// The input is invalid at this offset, or ends there too early.
        case damaged(offset: Int)
    }

    package static let signature: [UInt8] = [0x1F, 0x8B]

    /// Reads all members of a file. It ignores their stated sizes, and stops as soon as the output exceeds `maxBytes`.
    package static func decompress(_ bytes: [UInt8], maxBytes: Int = .max) throws(Failure) -> [UInt8] {
        let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
        let buffer = UnsafeMutableBufferPointer<UInt8>.allocate(capacity: 1 << 16)
        stream.initialize(to: z_stream())
        inflateInit2_(stream, 16 + MAX_WBITS, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size))
        defer {
            inflateEnd(stream)
            stream.deallocate()
            buffer.deallocate()
        }
        var output: [UInt8] = []
        var status = Z_OK
        bytes.withUnsafeBufferPointer { input in
            stream.pointee.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
            stream.pointee.avail_in = uInt(input.count)
            while status == Z_OK, output.count <= maxBytes {
                stream.pointee.next_out = buffer.baseAddress
                stream.pointee.avail_out = uInt(buffer.count)
                status = inflate(stream, Z_NO_FLUSH)
                output += UnsafeBufferPointer(rebasing: buffer.dropLast(Int(stream.pointee.avail_out)))
                if status == Z_STREAM_END, stream.pointee.avail_in > 0 { status = inflateReset(stream) }
            }
        }
        guard output.count <= maxBytes else { throw .tooLarge }
        guard status == Z_STREAM_END else { throw .damaged(offset: bytes.count - Int(stream.pointee.avail_in)) }
        return output
    }
}
