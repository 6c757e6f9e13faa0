extension String {
    /// The text shortened, quoted and escaped, for a message that repeats what a platform or a browser has sent.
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
