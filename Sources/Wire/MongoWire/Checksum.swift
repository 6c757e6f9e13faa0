/// CRC-32C (Castagnoli), the optional checksum of OP_MSG.
enum Checksum {
    private static let table: [UInt32] = (0..<256).map { (byte: UInt32) in
        (0..<8).reduce(byte) { (sum: UInt32, _: Int) in sum & 1 == 0 ? sum >> 1 : sum >> 1 ^ 0x82F6_3B78 }
    }

    static func crc32c(_ bytes: UnsafeRawBufferPointer) -> UInt32 {
        let table: [UInt32] = table
        var sum = UInt32.max
        for byte in bytes { sum = table[Int(UInt8(truncatingIfNeeded: sum) ^ byte)] ^ sum >> 8 }
        return ~sum
    }
}
