import QueryLanguage

extension String {
    /// How the server compares names. For `==`, different encodings of an accented letter are the same.
    package func hasSameBytes(as other: String) -> Bool {
        guard utf8.count == other.utf8.count else { return false }
        return isASCII && other.isASCII ? self == other : utf8.elementsEqual(other.utf8)
    }
}
