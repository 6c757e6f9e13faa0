import MongoWire
import NIOCore

/// The bytes that a connection has received and not decoded yet. It grows with what arrives, not with what a header
/// claims.
struct Inbox {
    private var buffer: ByteBuffer?

    var byteCount: Int { buffer?.writerIndex ?? 0 }

    /// Whether `next` would return a request or an error.
    var hasMessage: Bool { nextLength != nil }

    mutating func append(_ bytes: ByteBuffer) {
        guard buffer != nil else {
            buffer = bytes
            return
        }
        buffer?.discardReadBytes()
        buffer?.writeImmutableBuffer(bytes)
    }

    /// Nil until a whole message has arrived.
    mutating func next() -> Result<WireRequest, FrameError>? {
        guard let length = nextLength, let frame = buffer?.readSlice(length: length) else { return nil }
        if buffer?.readableBytes == 0 { buffer = nil }
        return frame.withUnsafeReadableBytes(WireRequest.decoding)
    }

    /// After an invalid header, all bytes count as one message, which fails to decode.
    private var nextLength: Int? {
        buffer?.withUnsafeReadableBytes { (bytes: UnsafeRawBufferPointer) -> Int? in
            do {
                guard let header = try MessageHeader.read(bytes), header.length <= bytes.count else { return nil }
                return header.length
            } catch {
                return bytes.count
            }
        }
    }
}
