extension String {
    /// For a message that repeats what a platform or a browser has sent: shortened, in quotes, and escaped.
    package var quoted: String {
        let limit = 200
        let start = String(String.UnicodeScalarView(unicodeScalars.prefix(limit).map { $0.isControl ? " " : $0 }))
        return (start + (unicodeScalars.count > limit ? "…" : "")).debugDescription
    }

    /// Whether it can be stored and printed as an identifier.
    func isPlainLine(maxBytes: Int) -> Bool {
        (1...maxBytes).contains(utf8.count) && !unicodeScalars.contains(where: \.isControl)
    }
}

extension Unicode.Scalar {
    fileprivate var isControl: Bool {
        [.control, .format, .lineSeparator, .paragraphSeparator].contains(properties.generalCategory)
    }
}
