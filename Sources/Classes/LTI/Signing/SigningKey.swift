package import Foundation
import Hashing
package import SystemIO

/// The private key with which the server signs its messages to platforms.
package struct SigningKey: Sendable {
    /// The thumbprint of RFC 7638.
    package let id: String
    private let key: RSAKey

    package static func generate() throws(LTIError) -> SigningKey { SigningKey(try RSAKey.generate()) }

    /// Restores a key from its `der` encoding.
    package init(der: Data) throws(LTIError) {
        self.init(try RSAKey(privateDER: der))
    }

    private init(_ key: RSAKey) {
        let numbers: JSON = ["kty": "RSA", "n": .string(key.modulus.base64URL), "e": .string(key.exponent.base64URL)]
        (self.key, id) = (key, Data(HashFunction.sha256.hash(Array(numbers.data)).bytes).base64URL)
    }

    package var der: Data { key.privateDER }

    /// The public key, as an entry of a key set.
    package var jwk: JSON {
        [
            "kty": "RSA", "alg": .string(JWT.algorithm), "use": "sig", "kid": .string(id),
            "n": .string(key.modulus.base64URL), "e": .string(key.exponent.base64URL),
        ]
    }

    /// A JSON Web Token with these claims.
    package func sign(_ claims: JSON) throws(LTIError) -> String {
        let header: JSON = ["alg": .string(JWT.algorithm), "typ": "JWT", "kid": .string(id)]
        let message = "\(header.data.base64URL).\(claims.data.base64URL)"
        return "\(message).\(try key.signature(of: Data(message.utf8)).base64URL)"
    }
}
