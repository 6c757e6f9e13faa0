/// SHA-1 (FIPS 180-4).
enum SHA1 {
    static var initialState: SIMD8<UInt32> {
        SIMD8(0x6745_2301, 0xefcd_ab89, 0x98ba_dcfe, 0x1032_5476, 0xc3d2_e1f0, 0, 0, 0)
    }

    static func compress(_ state: inout SIMD8<UInt32>, block: UnsafeRawPointer) {
        withUnsafeTemporaryAllocation(of: UInt32.self, capacity: 80) { schedule in
            for index in 0..<16 {
                schedule[index] = UInt32(bigEndian: block.loadUnaligned(fromByteOffset: 4 * index, as: UInt32.self))
            }
            for index in 16..<80 {
                let mixed =
                    schedule[index - 3] ^ schedule[index - 8] ^ schedule[index - 14] ^ schedule[index - 16]
                schedule[index] = rotated(mixed, 1)
            }
            var (a, b, c, d, e) = (state[0], state[1], state[2], state[3], state[4])
            func step(_ index: Int, _ mixed: UInt32, _ constant: UInt32) {
                let next = rotated(a, 5) &+ mixed &+ e &+ constant &+ schedule[index]
                (e, d, c, b, a) = (d, c, rotated(b, 30), a, next)
            }
            for index in 0..<20 { step(index, b & c | ~b & d, 0x5a82_7999) }
            for index in 20..<40 { step(index, b ^ c ^ d, 0x6ed9_eba1) }
            for index in 40..<60 { step(index, b & c | b & d | c & d, 0x8f1b_bcdc) }
            for index in 60..<80 { step(index, b ^ c ^ d, 0xca62_c1d6) }
            state &+= SIMD8(a, b, c, d, e, 0, 0, 0)
        }
    }

    private static func rotated(_ word: UInt32, _ count: UInt32) -> UInt32 {
        word &<< count | word &>> (32 &- count)
    }
}
