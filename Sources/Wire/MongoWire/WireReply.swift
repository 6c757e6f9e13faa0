package import BSON

/// An encoded reply, in two parts so that the document is not copied.
package struct WireReply: Sendable, Hashable {
    package private(set) var head: [UInt8] = []
    package let body: [UInt8]

    /// Uses the format and the compressor of the request.
    ///
    /// - Parameter moreToCome: another reply will follow without a request; it answers this one's `id`.
    package init(_ document: BSONDocument, id: Int32, to request: Envelope, moreToCome: Bool = false) {
        let opCode: OpCode = request.isLegacy ? .reply : .message
        let prefix: [UInt8] = request.isLegacy ? Self.legacyPrefix : moreToCome ? Self.streamPrefix : Self.messagePrefix
        let size: Int = prefix.count + document.bytes.count
        head.reserveCapacity(MessageHeader.byteCount + Self.legacyPrefix.count)
        guard let compressor = request.compressor, let compressed = compressor.compress(prefix + document.bytes) else {
            body = document.bytes
            writeHeader(opCode, id: id, to: request, followedBy: size)
            head += prefix
            return
        }
        body = compressed
        writeHeader(.compressed, id: id, to: request, followedBy: 9 + compressed.count)
        head.append(littleEndian: opCode.rawValue)
        head.append(littleEndian: Int32(truncatingIfNeeded: size))
        head.append(compressor.rawValue)
    }

    private mutating func writeHeader(_ opCode: OpCode, id: Int32, to request: Envelope, followedBy count: Int) {
        MessageHeader(
            length: MessageHeader.byteCount + count, requestID: id, responseTo: request.requestID, opCode: opCode
        ).write(to: &head)
    }

    /// The flags, and the kind of the only section.
    private static let messagePrefix: [UInt8] = [0, 0, 0, 0, 0]
    private static let streamPrefix: [UInt8] = [UInt8(MessageFlags.moreToCome), 0, 0, 0, 0]
    /// The flag AwaitCapable, no cursor, starting from 0, one document.
    private static let legacyPrefix: [UInt8] = [8, 0, 0, 0] + [UInt8](repeating: 0, count: 12) + [1, 0, 0, 0]
}
