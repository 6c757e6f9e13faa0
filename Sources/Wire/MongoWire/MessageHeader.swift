import BSON

/// The limits of the wire protocol, as hello reports them.
package enum WireLimits {
    package static let messageBytes = 48_000_000
    /// A stored document may have 16 MiB; the server allows 16 KiB more for the command or statement around it.
    package static let documentBytes = BSONLimits.documentBytes + 16 * 1_024
    package static let documentsInSequence = 100_000
    /// `bulkWrite` needs two document sequences.
    package static let sequences = 2
}

enum OpCode: Int32 {
    case reply = 1
    case query = 2_004
    case compressed = 2_012
    case message = 2_013
}

/// The first 16 bytes of every message.
package struct MessageHeader: Sendable, Hashable {
    package static let byteCount = 16

    /// The length of the whole message.
    package let length: Int
    let requestID: Int32
    let responseTo: Int32
    let opCode: OpCode

    /// Nil while fewer than 16 bytes have arrived. Checks the header before anything is allocated for the message.
    package static func read(_ bytes: UnsafeRawBufferPointer) throws(FrameError) -> MessageHeader? {
        var reader = ByteReader(bytes)
        guard let length: Int32 = reader.integer() else { return nil }
        guard (byteCount...WireLimits.messageBytes).contains(Int(length)) else { throw .badLength(Int(length)) }
        guard let id: Int32 = reader.integer(), let responseTo: Int32 = reader.integer(),
            let code: Int32 = reader.integer()
        else { return nil }
        guard let opCode = OpCode(rawValue: code), opCode != .reply else { throw .unknownOpCode(code) }
        return MessageHeader(length: Int(length), requestID: id, responseTo: responseTo, opCode: opCode)
    }

    func write(to bytes: inout [UInt8]) {
        bytes.append(littleEndian: Int32(truncatingIfNeeded: length))
        bytes.append(littleEndian: requestID)
        bytes.append(littleEndian: responseTo)
        bytes.append(littleEndian: opCode.rawValue)
    }
}

/// The flag bits of OP_MSG.
enum MessageFlags {
    static let checksumPresent: UInt32 = 1
    static let moreToCome: UInt32 = 2
    static let exhaustAllowed: UInt32 = 1 << 16
    static let unknownRequired: UInt32 = 0xFFFC
}
