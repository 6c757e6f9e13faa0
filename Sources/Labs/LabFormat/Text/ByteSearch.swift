import Glibc

extension String {
    /// Searches the UTF-8 bytes, which is many times faster than `contains`, since that compares characters.
    func containsBytes(of text: StaticString) -> Bool {
        var string = self
        return string.withUTF8 { $0.containsBytes(of: text) }
    }
}

extension UnsafeBufferPointer<UInt8> {
    /// The first offset of a byte at or after `start`. `memchr` compares many bytes at once.
    func offset(of byte: UInt8, from start: Int = 0) -> Int? {
        guard start < count, let base = baseAddress, let found = memchr(base + start, Int32(byte), count - start)
        else { return nil }
        return UnsafeRawPointer(found) - UnsafeRawPointer(base)
    }

    func containsBytes(of text: StaticString) -> Bool {
        let (wanted, length) = (text.utf8Start, text.utf8CodeUnitCount)
        var next = 0
        while let start = offset(of: wanted[0], from: next), start + length <= count {
            if (1..<length).allSatisfy({ self[start + $0] == wanted[$0] }) { return true }
            next = start + 1
        }
        return false
    }
}

extension ArraySlice<UInt8> {
    /// Like `firstIndex(of:)`, but much faster on long texts.
    func offset(of byte: UInt8) -> Int? {
        withUnsafeBufferPointer { $0.offset(of: byte) }.map { startIndex + $0 }
    }
}

extension [UInt8] {
    /// The offset of a text's first occurrence at or after `start`; nil for an empty text.
    func offset(of text: [UInt8], from start: Int) -> Int? {
        guard let first = text.first else { return nil }
        return withUnsafeBufferPointer { bytes in
            var next = start
            while let found = bytes.offset(of: first, from: next), found + text.count <= bytes.count {
                if let base = bytes.baseAddress, memcmp(base + found, text, text.count) == 0 { return found }
                next = found + 1
            }
            return nil
        }
    }
}
