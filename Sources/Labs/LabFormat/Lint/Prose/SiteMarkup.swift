/// Finds the markup of MkDocs and Docusaurus that learners would see as typed. `ProseScanner` finds their admonitions.
enum SiteMarkup {
    private static let maxAttributeBytes = 100

    /// - Parameter line: A line of a paragraph or heading whose code and escapes are overwritten.
    static func problems(in line: ArraySlice<UInt8>) -> [ProseProblem] {
        func problem(_ feature: String, at offset: Int, _ remedy: String) -> ProseProblem {
            ProseProblem(
                rule: .markdownExtension, offset: offset,
                message: "\(feature) are not supported, so learners see this as typed", remedy: remedy)
        }
        if let (feature, remedy) = directive(line) { return [problem(feature, at: line.startIndex, remedy)] }
        return line.indices.filter { line[$0] == Byte.openBrace && startsAttributes(line, at: $0) }
            .map { problem("Attribute lists", at: $0, "Remove it, or put it in backticks") }
    }

    private static func directive(_ line: ArraySlice<UInt8>) -> (feature: String, remedy: String)? {
        if line.starts(with: "??? ".utf8) || line.starts(with: "???+ ".utf8) {
            return ("Collapsible admonitions", "Use `<details>` with a `<summary>`, or a `hint` block")
        }
        if line.starts(with: "=== \"".utf8) { return ("Content tabs", "Use a `###` heading for each tab") }
        if line.starts(with: "--8<--".utf8) { return ("Snippets", "Copy the text into this file") }
        guard line.starts(with: "import ".utf8) else { return nil }
        let text = String(decoding: line, as: UTF8.self)
        guard text.containsBytes(of: " from '") || text.containsBytes(of: " from \"") else { return nil }
        return ("MDX imports", "Remove the line, and replace its components with Markdown")
    }

    /// Whether a brace starts `{.class}`, `{#id}`, `{: .class }` or, after a link or image, `{ width=300 }`.
    static func startsAttributes<Bytes: RandomAccessCollection<UInt8>>(_ bytes: Bytes, at: Int) -> Bool
    where Bytes.Index == Int {
        let rest = bytes[(at + 1)...].prefix(maxAttributeBytes).drop { $0 == Byte.colon || $0 == Byte.space }
        let isSelector =
            (rest.first == Byte.period || rest.first == Byte.hash) && Byte.isLetter(rest.dropFirst().first ?? 0)
        let isSetting = bytes[..<at].last == UInt8(ascii: ")") && rest.drop(while: Byte.isLetter).first == Byte.equals
        return (isSelector || isSetting) && rest.contains(UInt8(ascii: "}"))
    }
}
