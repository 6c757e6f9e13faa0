package import BSON

/// A command's error, with the server's code, its name and a message.
package struct CommandError: Error, Sendable, Hashable {
    /// 0 for an error that the server gives without a code.
    package let code: Int32
    package let codeName: String
    package let message: String
    /// Further fields of the reply, such as a duplicate key's `keyPattern` and `keyValue`.
    package let extra: BSONDocument?

    package init(code: Int32, codeName: String, message: String, extra: BSONDocument? = nil) {
        self.code = code
        self.codeName = codeName
        self.message = message
        self.extra = extra
    }

    package static let networkTimeoutCode: Int32 = 89

    /// An error that has only a number in the server, such as "Location40324".
    package static func location(_ code: Int32, _ message: String) -> CommandError {
        CommandError(code: code, codeName: "Location\(code)", message: message)
    }

    /// - Parameter path: The command or stage, and the field.
    package static func unknownField(at path: String) -> CommandError {
        CommandError(code: 40415, codeName: "IDLUnknownField", message: "BSON field '\(path)' is an unknown field.")
    }

    /// An error for which the server's reply has neither a code nor its name.
    package static func withoutCode(_ message: String, extra: BSONDocument? = nil) -> CommandError {
        CommandError(code: 0, codeName: "", message: message, extra: extra)
    }

    /// The same error with a context in front, as the server adds it.
    package func inside(_ context: String) -> CommandError {
        CommandError(code: code, codeName: codeName, message: "\(context) :: caused by :: \(message)", extra: extra)
    }

    /// The command's reply: `ok: 0`, then `errmsg`, `code`, `codeName` and the extra fields.
    package var reply: BSONDocument {
        var document: BSONDocument = ["ok": .double(0), "errmsg": .string(message)]
        if code != 0 {
            document.append("code", .int32(code))
            document.append("codeName", .string(codeName))
        }
        if let extra {
            for (key, value) in extra { document.append(key, value) }
        }
        return document
    }
}
