/// MD5 (RFC 1321).
enum MD5 {
    static var initialState: SIMD8<UInt32> {
        SIMD8(0x6745_2301, 0xefcd_ab89, 0x98ba_dcfe, 0x1032_5476, 0, 0, 0, 0)
    }

    static func compress(_ state: inout SIMD8<UInt32>, block: UnsafeRawPointer) {
        var (a, b, c, d) = (state[0], state[1], state[2], state[3])
        sines.withUnsafeBufferPointer { sines in
            for round in stride(from: 0, to: 16, by: 4) {
                a = b &+ rotated(a &+ (b & c | ~b & d) &+ sines[round] &+ word(round, block), 7)
                d = a &+ rotated(d &+ (a & b | ~a & c) &+ sines[round + 1] &+ word(round + 1, block), 12)
                c = d &+ rotated(c &+ (d & a | ~d & b) &+ sines[round + 2] &+ word(round + 2, block), 17)
                b = c &+ rotated(b &+ (c & d | ~c & a) &+ sines[round + 3] &+ word(round + 3, block), 22)
            }
            for round in stride(from: 16, to: 32, by: 4) {
                a = b &+ rotated(a &+ (d & b | ~d & c) &+ sines[round] &+ word(5 * round + 1, block), 5)
                d = a &+ rotated(d &+ (c & a | ~c & b) &+ sines[round + 1] &+ word(5 * round + 6, block), 9)
                c = d &+ rotated(c &+ (b & d | ~b & a) &+ sines[round + 2] &+ word(5 * round + 11, block), 14)
                b = c &+ rotated(b &+ (a & c | ~a & d) &+ sines[round + 3] &+ word(5 * round, block), 20)
            }
            for round in stride(from: 32, to: 48, by: 4) {
                a = b &+ rotated(a &+ (b ^ c ^ d) &+ sines[round] &+ word(3 * round + 5, block), 4)
                d = a &+ rotated(d &+ (a ^ b ^ c) &+ sines[round + 1] &+ word(3 * round + 8, block), 11)
                c = d &+ rotated(c &+ (d ^ a ^ b) &+ sines[round + 2] &+ word(3 * round + 11, block), 16)
                b = c &+ rotated(b &+ (c ^ d ^ a) &+ sines[round + 3] &+ word(3 * round + 14, block), 23)
            }
            for round in stride(from: 48, to: 64, by: 4) {
                a = b &+ rotated(a &+ (c ^ (b | ~d)) &+ sines[round] &+ word(7 * round, block), 6)
                d = a &+ rotated(d &+ (b ^ (a | ~c)) &+ sines[round + 1] &+ word(7 * round + 7, block), 10)
                c = d &+ rotated(c &+ (a ^ (d | ~b)) &+ sines[round + 2] &+ word(7 * round + 14, block), 15)
                b = c &+ rotated(b &+ (d ^ (c | ~a)) &+ sines[round + 3] &+ word(7 * round + 21, block), 21)
            }
        }
        state &+= SIMD8(a, b, c, d, 0, 0, 0, 0)
    }

    /// The block's word at an index modulo 16.
    @inline(__always)
    private static func word(_ index: Int, _ block: UnsafeRawPointer) -> UInt32 {
        UInt32(littleEndian: block.loadUnaligned(fromByteOffset: 4 * (index & 15), as: UInt32.self))
    }

    @inline(__always)
    private static func rotated(_ word: UInt32, _ count: UInt32) -> UInt32 {
        word &<< count | word &>> (32 &- count)
    }
}

/// The first 32 bits of the fraction of |sin(i)|, for i from 1 to 64 in radians.
private let sines: [UInt32] = [
    0xd76a_a478, 0xe8c7_b756, 0x2420_70db, 0xc1bd_ceee, 0xf57c_0faf, 0x4787_c62a, 0xa830_4613, 0xfd46_9501,
    0x6980_98d8, 0x8b44_f7af, 0xffff_5bb1, 0x895c_d7be, 0x6b90_1122, 0xfd98_7193, 0xa679_438e, 0x49b4_0821,
    0xf61e_2562, 0xc040_b340, 0x265e_5a51, 0xe9b6_c7aa, 0xd62f_105d, 0x0244_1453, 0xd8a1_e681, 0xe7d3_fbc8,
    0x21e1_cde6, 0xc337_07d6, 0xf4d5_0d87, 0x455a_14ed, 0xa9e3_e905, 0xfcef_a3f8, 0x676f_02d9, 0x8d2a_4c8a,
    0xfffa_3942, 0x8771_f681, 0x6d9d_6122, 0xfde5_380c, 0xa4be_ea44, 0x4bde_cfa9, 0xf6bb_4b60, 0xbebf_bc70,
    0x289b_7ec6, 0xeaa1_27fa, 0xd4ef_3085, 0x0488_1d05, 0xd9d4_d039, 0xe6db_99e5, 0x1fa2_7cf8, 0xc4ac_5665,
    0xf429_2244, 0x432a_ff97, 0xab94_23a7, 0xfc93_a039, 0x655b_59c3, 0x8f0c_cc92, 0xffef_f47d, 0x8584_5dd1,
    0x6fa8_7e4f, 0xfe2c_e6e0, 0xa301_4314, 0x4e08_11a1, 0xf753_7e82, 0xbd3a_f235, 0x2ad7_d2bb, 0xeb86_d391,
]
