import Foundation
package import SystemIO

/// A JSON Web Token whose signature has not been checked yet.
package struct JWT: Sendable {
    package static let maxBytes = 64 << 10
    /// LTI requires this algorithm, and no other is accepted.
    static let algorithm = "RS256"

    package let header: JSON
    package let claims: JSON
    private let message: Data
    private let signature: Data

    package init(_ text: String) throws(LTIError) {
        guard text.utf8.count <= Self.maxBytes else {
            throw LTIError("The token is larger than \(Self.maxBytes >> 10) KiB.")
        }
        let parts: [Substring] = text.split(separator: ".", omittingEmptySubsequences: false)
        let bytes: [Data] = parts.compactMap { Data(base64URL: String($0)) }
        guard parts.count == 3, bytes.count == 3, let header = JSON(data: bytes[0]), let claims = JSON(data: bytes[1])
        else { throw LTIError("The token is not a valid JWT.") }
        (self.header, self.claims) = (header, claims)
        (message, signature) = (Data("\(parts[0]).\(parts[1])".utf8), bytes[2])
    }

    package func checkAlgorithm() throws(LTIError) {
        guard header["alg"].string == Self.algorithm else {
            throw LTIError("The token's algorithm is not \(Self.algorithm).")
        }
    }

    /// - Parameter jwk: An entry of the sender's key set.
    package func verify(with jwk: JSON) throws(LTIError) {
        try checkAlgorithm()
        let numbers: [Data] = ["n", "e"].map { jwk[$0].string.flatMap(Data.init(base64URL:)) ?? Data() }
        guard try RSAKey(modulus: numbers[0], exponent: numbers[1]).isValid(signature, of: message) else {
            throw LTIError("The token's signature is not valid.")
        }
    }
}

extension Data {
    var base64URL: String {
        base64EncodedString().replacing("+", with: "-").replacing("/", with: "_").replacing("=", with: "")
    }

    init?(base64URL text: String) {
        let padding = String(repeating: "=", count: (4 - text.utf8.count % 4) % 4)
        self.init(base64Encoded: text.replacing("-", with: "+").replacing("_", with: "/") + padding)
    }
}
