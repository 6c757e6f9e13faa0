import BSON
import Hashing

/// SCRAM with SHA-1 (RFC 5802) or SHA-256 (RFC 7677).
package enum ScramMechanism: String, Sendable, Hashable, CaseIterable {
    case sha1 = "SCRAM-SHA-1"
    case sha256 = "SCRAM-SHA-256"

    /// The server's defaults, `scramIterationCount` and `scramSHA256IterationCount`.
    package var iterations: Int {
        switch self {
        case .sha1: 10_000
        case .sha256: 15_000
        }
    }

    /// Bytes of a salt: four less than the hash, as the server makes them.
    package var saltBytes: Int {
        switch self {
        case .sha1: 16
        case .sha256: 28
        }
    }

    private var function: HashFunction {
        switch self {
        case .sha1: .sha1
        case .sha256: .sha256
        }
    }

    package func hash(_ bytes: [UInt8]) -> [UInt8] { function.hash(bytes).bytes }

    package func authenticate(_ bytes: [UInt8], key: [UInt8]) -> [UInt8] {
        bytes.withUnsafeBytes { MessageAuthentication(function, key: key).code(of: $0).bytes }
    }

    /// The hashed secret: for SHA-1 the hexadecimal MD5 of "user:mongo:password", for SHA-256 the password.
    package func secret(user: String, password: String) -> [UInt8] {
        guard self == .sha1 else { return Array(password.utf8) }
        return Array(Hexadecimal.text(HashFunction.md5.hash("\(user):mongo:\(password)".utf8).bytes).utf8)
    }

    /// RFC 5802's Hi: PBKDF2 with one block.
    package func salted(_ secret: [UInt8], salt: [UInt8], iterations: Int) -> [UInt8] {
        MessageAuthentication(function, key: secret).derivedKey(salt: salt, iterations: iterations).bytes
    }
}
