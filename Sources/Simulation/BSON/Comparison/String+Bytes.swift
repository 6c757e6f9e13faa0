extension String {
    /// How the server compares names. For `==`, different encodings of an accented letter are the same.
    @inlinable
    package func hasSameBytes(as other: String) -> Bool {
        let count = utf8.count
        guard other.utf8.count == count else { return false }
        let areASCII = utf16.count == count && other.utf16.count == count
        return areASCII ? self == other : utf8.elementsEqual(other.utf8)
    }
}

extension [String] {
    package func containsSameBytes(as name: String) -> Bool { contains { $0.hasSameBytes(as: name) } }
}
