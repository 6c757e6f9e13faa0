import BSON
import Hashing

/// Hashes named rows of texts; each text is prefixed with its length, so that different rows give different bytes.
struct DigestBuilder {
    private var bytes: [UInt8] = []

    init(_ version: String) {
        add(version, [])
    }

    mutating func add(_ name: String, _ texts: String...) {
        add(name, texts)
    }

    mutating func add(_ name: String, _ texts: [String]) {
        put(name)
        put(String(texts.count))
        for text in texts { put(text) }
    }

    private mutating func put(_ text: String) {
        bytes += Array(text.lengthPrefixed.utf8)
    }

    /// The SHA-256 hash in lower-case hexadecimal.
    var hash: String { Hexadecimal.text(HashFunction.sha256.hash(bytes).bytes) }
}

/// SHA-256 as text.
package enum SHA256Text {
    package static func of(_ text: String) -> String { Hexadecimal.text(HashFunction.sha256.hash(text.utf8).bytes) }
}

extension String {
    /// The text prefixed with its length in bytes, so that joined texts are unambiguous.
    var lengthPrefixed: String { "\(utf8.count):\(self)" }
}
