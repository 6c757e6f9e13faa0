/// The hash functions that MongoDB's protocols and this project's files use. All have blocks of 64 bytes.
///
/// They are implemented here because the simulation must give the same bytes everywhere without a C library, and because
/// a general cryptography library takes longer to compile. They protect no secrets: do not use them for a real server's
/// passwords or keys.
package enum HashFunction: Sendable {
    case md5
    case sha1
    case sha256

    static let blockByteCount = 64

    package func hash(_ bytes: some Sequence<UInt8>) -> Digest {
        bytes.withContiguousStorageIfAvailable { hash(UnsafeRawBufferPointer($0)) }
            ?? Array(bytes).withUnsafeBytes { hash($0) }
    }

    package func hash(_ bytes: UnsafeRawBufferPointer) -> Digest {
        digest(of: bytes, after: initialState, hashedByteCount: 0)
    }

    /// Hashes the rest of a message, given the `state` after its first `hashedByteCount` bytes, which are whole blocks.
    func digest(of bytes: UnsafeRawBufferPointer, after state: SIMD8<UInt32>, hashedByteCount: Int) -> Digest {
        var state = state
        let wholeBytes = bytes.count & ~63
        for offset in stride(from: 0, to: wholeBytes, by: 64) {
            compress(&state, block: bytes.baseAddress! + offset)
        }
        let rest = UnsafeRawBufferPointer(rebasing: bytes[wholeBytes...])
        // Padding: the rest, a 1 bit, zeros, and the length in bits at the end of one or two blocks.
        withUnsafeTemporaryAllocation(byteCount: 128, alignment: 8) { end in
            end.initializeMemory(as: UInt8.self, repeating: 0)
            end.copyMemory(from: rest)
            end[rest.count] = 0x80
            let endByteCount = rest.count < 56 ? 64 : 128
            let bitCount = UInt64(hashedByteCount + bytes.count) &* 8
            end.storeBytes(
                of: self == .md5 ? bitCount.littleEndian : bitCount.bigEndian, toByteOffset: endByteCount - 8,
                as: UInt64.self)
            for offset in stride(from: 0, to: endByteCount, by: 64) {
                compress(&state, block: UnsafeRawPointer(end.baseAddress!) + offset)
            }
        }
        return Digest(state, of: self)
    }

    var initialState: SIMD8<UInt32> {
        switch self {
        case .md5: MD5.initialState
        case .sha1: SHA1.initialState
        case .sha256: SHA256.initialState
        }
    }

    func compress(_ state: inout SIMD8<UInt32>, block: UnsafeRawPointer) {
        switch self {
        case .md5: MD5.compress(&state, block: block)
        case .sha1: SHA1.compress(&state, block: block)
        case .sha256: SHA256.compress(&state, block: block)
        }
    }
}
