import Foundation

/// Writes uncompressed zip files byte by byte, including those that no proper writer would.
struct ZipFile {
    struct Entry {
        var name: [UInt8]
        var content: [UInt8]
        var mode = S_IFREG
        /// The size to state instead of the real one.
        var statedSize: Int?

        init(_ name: String, _ text: String = "---\n", mode: mode_t = S_IFREG, statedSize: Int? = nil) {
            (self.name, content, self.mode, self.statedSize) = (Array(name.utf8), Array(text.utf8), mode, statedSize)
        }
    }

    static func bytes(_ entries: [Entry]) -> [UInt8] {
        var (files, directory): ([UInt8], [UInt8]) = ([], [])
        for entry in entries {
            var shared = fields([20, 0, 0, 0, 0x21], width: 2)
            let size = entry.content.count
            shared += fields([checksum(entry.content), size, entry.statedSize ?? size], width: 4)
            shared += fields([entry.name.count, 0], width: 2)
            directory += [0x50, 0x4B, 1, 2, 20, 3] + shared + fields([0, 0, 0], width: 2)
            directory += fields([Int(entry.mode | 0o644) << 16, files.count], width: 4) + entry.name
            files += [0x50, 0x4B, 3, 4] + shared + entry.name + entry.content
        }
        var end: [UInt8] = [0x50, 0x4B, 5, 6] + fields([0, 0, entries.count, entries.count], width: 2)
        end += fields([directory.count, files.count], width: 4) + [0, 0]
        return files + directory + end
    }

    private static func fields(_ values: [Int], width: Int) -> [UInt8] {
        values.flatMap { value in (0..<width).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) } }
    }

    private static func checksum(_ bytes: [UInt8]) -> Int {
        var sum = UInt32.max
        for byte in bytes {
            sum ^= UInt32(byte)
            for _ in 0..<8 { sum = sum & 1 == 0 ? sum >> 1 : sum >> 1 ^ 0xEDB8_8320 }
        }
        return Int(~sum)
    }
}
