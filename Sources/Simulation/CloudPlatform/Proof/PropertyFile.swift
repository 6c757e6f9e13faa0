/// Lines `name=value`, as the proofs' scripts read them.
struct PropertyFile: Sendable {
    private let values: [(name: String, value: String)]

    struct Problem: Error, Hashable {
        let message: String
    }

    /// Ignores empty lines, lines that begin with `#` or `[`, and spaces around names and values. If a name is
    /// repeated, the last value wins.
    init(_ text: String, script: String) throws(Problem) {
        var values: [(name: String, value: String)] = []
        for line in text.split(whereSeparator: \.isNewline) {
            let line = Self.trimmed(line)
            guard let first = line.first, first != "#", first != "[" else { continue }
            guard let equals = line.firstIndex(of: "=") else {
                throw Problem(message: "\(script): \"\(line)\" is not a valid property. Write name=value.")
            }
            values.append((Self.trimmed(line[..<equals]), Self.trimmed(line[line.index(after: equals)...])))
        }
        self.values = values
    }

    /// Nil if the property is missing or empty.
    subscript(name: String) -> String? {
        let value = values.last { $0.name == name }?.value
        return value?.isEmpty == false ? value : nil
    }

    func required(_ name: String) throws(Problem) -> String {
        guard let value = self[name] else {
            throw Problem(message: "KeyError: '\(name)'. The properties file has no \(name)=...")
        }
        return value
    }

    private static func trimmed(_ text: some StringProtocol) -> String {
        var text = Substring(text)
        while text.first?.isWhitespace == true { text = text.dropFirst() }
        while text.last?.isWhitespace == true { text = text.dropLast() }
        return String(text)
    }
}
