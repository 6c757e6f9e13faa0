/// A hash of 16, 20 or 32 bytes, stored without allocating an array.
package struct Digest: Sendable, Hashable {
    /// The bytes in order; zero from `count` on.
    private var words: SIMD8<UInt32>
    package let count: Int

    init(_ state: SIMD8<UInt32>, of function: HashFunction) {
        switch function {
        case .md5: (words, count) = (state, 16)
        case .sha1: (words, count) = (state, 20)
        case .sha256: (words, count) = (state, 32)
        }
        if function != .md5 {
            for index in words.indices { words[index] = words[index].bigEndian }
        }
    }

    package func withUnsafeBytes<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
        Swift.withUnsafeBytes(of: words) { body(UnsafeRawBufferPointer(rebasing: $0[..<count])) }
    }

    package var bytes: [UInt8] { withUnsafeBytes { Array($0) } }

    mutating func formExclusiveOr(_ other: Digest) { words ^= other.words }
}
