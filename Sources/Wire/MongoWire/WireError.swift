package import BSON

/// A message after which the connection cannot continue, so that the server closes it.
package enum FrameError: Error, Sendable, Hashable {
    case badLength(Int)
    case unknownOpCode(Int32)
    case truncated
    /// An unknown flag among the lower 16 bits, which a receiver is required to understand.
    case unknownFlags(UInt32)
    case badChecksum
    case unknownCompressor(UInt8)
    case badCompression
}

/// A complete message with invalid contents. The server answers with an error and keeps the connection.
package struct RequestError: Error, Sendable, Hashable {
    package let code: Int32
    package let codeName: String
    package let message: String

    package init(code: Int32, codeName: String? = nil, _ message: String) {
        self.code = code
        self.codeName = codeName ?? "Location\(code)"
        self.message = message
    }

    package var reply: BSONDocument {
        ["ok": .double(0), "errmsg": .string(message), "code": .int32(code), "codeName": .string(codeName)]
    }

    package static func unsupportedQuery(_ command: String) -> RequestError {
        RequestError(
            code: 352, codeName: "UnsupportedOpQueryCommand",
            "Unsupported OP_QUERY command: \(command.prefix(100)). The client driver may require an upgrade.")
    }

    static func invalidBSON(_ reason: String) -> RequestError {
        RequestError(code: 22, codeName: "InvalidBSON", "Invalid BSON: \(reason)")
    }

    init(_ error: BSONError) {
        switch error.reason {
        case .tooDeep: self.init(code: 15, codeName: "Overflow", "Invalid BSON: \(error.message)")
        case .unsupportedType(let type) where Self.deprecatedTypes[type] != nil:
            self.init(
                code: 115, codeName: "CommandNotSupported",
                "The deprecated BSON type \(Self.deprecatedTypes[type] ?? "") is not available in the sandbox.")
        default: self = .invalidBSON(error.message)
        }
    }

    private static let deprecatedTypes: [UInt8: String] = [
        0x0C: "dbPointer", 0x0E: "symbol", 0x0F: "javascriptWithScope",
    ]
}
