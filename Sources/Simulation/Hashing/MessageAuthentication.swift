/// HMAC (RFC 2104). Hashes the key's two blocks only once, which is faster for many short messages.
package struct MessageAuthentication: Sendable {
    private let function: HashFunction
    private var inner: SIMD8<UInt32>
    private var outer: SIMD8<UInt32>

    package init(_ function: HashFunction, key: [UInt8]) {
        self.function = function
        inner = function.initialState
        outer = function.initialState
        var block = key.count > HashFunction.blockByteCount ? function.hash(key).bytes : key
        block += Array(repeating: 0, count: HashFunction.blockByteCount - block.count)
        block.map { $0 ^ 0x36 }.withUnsafeBytes { function.compress(&inner, block: $0.baseAddress!) }
        block.map { $0 ^ 0x5c }.withUnsafeBytes { function.compress(&outer, block: $0.baseAddress!) }
    }

    package func code(of message: UnsafeRawBufferPointer) -> Digest {
        let keyed = HashFunction.blockByteCount
        return function.digest(of: message, after: inner, hashedByteCount: keyed)
            .withUnsafeBytes { function.digest(of: $0, after: outer, hashedByteCount: keyed) }
    }

    /// One block of PBKDF2 (RFC 8018).
    package func derivedKey(salt: [UInt8], iterations: Int) -> Digest {
        var last = (salt + [0, 0, 0, 1]).withUnsafeBytes { code(of: $0) }
        var result = last
        for _ in 1..<max(1, iterations) {
            last = last.withUnsafeBytes { code(of: $0) }
            result.formExclusiveOr(last)
        }
        return result
    }
}
