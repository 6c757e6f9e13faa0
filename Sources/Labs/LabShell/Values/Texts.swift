import Glibc

extension String {
    /// The UTF-16 unit at an index; nil beyond the end. Constant time; a non-ASCII string needs a scan of up to 64
    /// units.
    func unit(at index: Int) -> UInt16? {
        guard index >= 0, let place = utf16.index(utf16.startIndex, offsetBy: index, limitedBy: utf16.endIndex),
            place < utf16.endIndex
        else { return nil }
        return utf16[place]
    }

    /// The text between two UTF-16 offsets, which must lie in the text. A half of a surrogate pair becomes U+FFFD.
    func part(_ range: Range<Int>) -> String {
        let start = utf16.index(utf16.startIndex, offsetBy: range.lowerBound)
        let end = utf16.index(start, offsetBy: range.count)
        if let start = start.samePosition(in: unicodeScalars), let end = end.samePosition(in: unicodeScalars) {
            return String(unicodeScalars[start..<end])
        }
        return String(decoding: utf16[start..<end], as: UTF16.self)
    }

    /// The number of UTF-16 units before a byte that begins a character.
    func utf16Offset(ofByte place: Int) -> Int {
        utf16.distance(from: startIndex, to: utf8.index(startIndex, offsetBy: place))
    }

    /// The byte that begins the first character at or after a UTF-16 offset, which must lie in the text.
    func byteOffset(ofUTF16 offset: Int) -> Int {
        let index = utf16.index(startIndex, offsetBy: offset)
        let start = index.samePosition(in: unicodeScalars) ?? unicodeScalars.index(after: index)
        return utf8.distance(from: startIndex, to: start)
    }

    /// JavaScript's order, by UTF-16 units. It is that of the bytes, except that U+E000 to U+FFFF come last.
    func precedes(_ other: String) -> Bool {
        var (left, right) = (self, other)
        return left.withUTF8 { left in
            right.withUTF8 { right in
                let count = min(left.count, right.count)
                var place = 0
                if let start = left.baseAddress, let end = right.baseAddress, start != end {
                    // Skips equal parts quickly.
                    while place + 1_024 <= count, memcmp(start + place, end + place, 1_024) == 0 { place += 1_024 }
                    while place < count, left[place] == right[place] { place += 1 }
                } else {
                    place = count
                }
                guard place < count else { return left.count < right.count }
                let (a, b) = (left[place], right[place])
                // Characters beyond U+FFFF begin with F0 or more in UTF-8, and with D800 to DBFF in UTF-16.
                if a >= 0xEE, b >= 0xEE, (a >= 0xF0) != (b >= 0xF0) { return a >= 0xF0 }
                return a < b
            }
        }
    }

    /// String equality as in JavaScript. Swift's `==` also treats canonically equivalent strings as equal.
    func hasSameBytes(as other: String) -> Bool {
        guard utf8.count == other.utf8.count else { return false }
        let isSame = utf8.withContiguousStorageIfAvailable { mine -> Bool? in
            other.utf8.withContiguousStorageIfAvailable { theirs -> Bool in
                guard let start = mine.baseAddress, let end = theirs.baseAddress, start != end else { return true }
                return memcmp(start, end, mine.count) == 0
            }
        }
        return isSame.flatMap { $0 } ?? utf8.elementsEqual(other.utf8)
    }
}

extension Value {
    /// The number of UTF-8 bytes of a string; 0 for other values.
    var textBytes: Int { if case .string(let text) = self { text.utf8.count } else { 0 } }

    /// The address of a string's bytes; nil for a short string, which is stored inline.
    var textAddress: UInt? {
        guard case .string(let text) = self, text.utf8.count > 15 else { return nil }
        return text.utf8.withContiguousStorageIfAvailable { UInt(bitPattern: $0.baseAddress) }
    }

    /// Truncates a string to `count` bytes. Other values are returned unchanged.
    func shortened(to count: Int) -> Value {
        guard case .string(let text) = self, text.utf8.count > count else { return self }
        return .string(String(decoding: text.utf8.prefix(count), as: UTF8.self))
    }

    /// Appends to a string in place, which takes time in proportion to `end` if there is no other reference to it.
    mutating func append(_ end: String) {
        guard case .string(var text) = self else { return }
        self = .undefined
        text += end
        self = .string(text)
    }
}
