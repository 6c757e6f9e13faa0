import CZlib

package enum Gzip {
    package enum Failure: Error {
        case tooLarge
        /// The input is invalid at this offset, or ends there too early.
        case damaged(offset: Int)
    }

    package enum Level: Int32 {
        case fastest = 1
        case standard = 6
        case smallest = 9
    }

    package static let signature: [UInt8] = [0x1F, 0x8B]

    /// zlib's value for the gzip format with a window of 32 KiB.
    private static let windowBits: Int32 = 16 + MAX_WBITS
    private static let memoryLevel: Int32 = 8
    private static let streamBytes: Int32 = Int32(MemoryLayout<z_stream>.size)

    /// Nil if zlib runs out of memory, or the input has 2 GiB or more.
    package static func compress(_ input: UnsafeRawBufferPointer, level: Level) -> [UInt8]? {
        guard input.count < Int32.max else { return nil }
        let stream = makeStream(reading: input)
        defer {
            deflateEnd(stream)
            stream.deallocate()
        }
        var status = deflateInit2_(
            stream, level.rawValue, Z_DEFLATED, windowBits, memoryLevel, Z_DEFAULT_STRATEGY, ZLIB_VERSION, streamBytes)
        var output: [UInt8] = []
        while status == Z_OK { status = step(stream, appendingTo: &output) { deflate(stream, Z_FINISH) } }
        return status == Z_STREAM_END ? output : nil
    }

    /// Reads all members of a file. It ignores their stated sizes, and stops as soon as the output exceeds `maxBytes`.
    package static func decompress(_ bytes: [UInt8], maxBytes: Int = .max) throws(Failure) -> [UInt8] {
        var output: [UInt8] = []
        let (status, unread): (Int32, Int) = bytes.withUnsafeBytes { input in
            let stream = makeStream(reading: input)
            defer {
                inflateEnd(stream)
                stream.deallocate()
            }
            var status = inflateInit2_(stream, windowBits, ZLIB_VERSION, streamBytes)
            while status == Z_OK, output.count <= maxBytes {
                status = step(stream, appendingTo: &output) { inflate(stream, Z_NO_FLUSH) }
                if status == Z_STREAM_END, stream.pointee.avail_in > 0 { status = inflateReset(stream) }
            }
            return (status, Int(stream.pointee.avail_in))
        }
        guard output.count <= maxBytes else { throw .tooLarge }
        guard status == Z_STREAM_END else { throw .damaged(offset: bytes.count - unread) }
        return output
    }

    /// zlib keeps the stream's address. The caller deallocates it.
    private static func makeStream(reading input: UnsafeRawBufferPointer) -> z_streamp {
        let stream = z_streamp.allocate(capacity: 1)
        stream.initialize(to: z_stream())
        stream.pointee.next_in = UnsafeMutablePointer(mutating: input.assumingMemoryBound(to: UInt8.self).baseAddress)
        stream.pointee.avail_in = uInt(input.count)
        return stream
    }

    /// Gives `call` a buffer to fill, and returns its status.
    private static func step(_ stream: z_streamp, appendingTo output: inout [UInt8], _ call: () -> Int32) -> Int32 {
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 1 << 16) { buffer in
            stream.pointee.next_out = buffer.baseAddress
            stream.pointee.avail_out = uInt(buffer.count)
            let status = call()
            output += UnsafeBufferPointer(rebasing: buffer.dropLast(Int(stream.pointee.avail_out)))
            return status
        }
    }
}
