import Wording

extension Fields {
    /// A whole number, 0 or more, in decimal digits.
    func count(_ key: String, atLeast low: Int = 0, atMost high: Int = 1_000_000) -> Int? {
        guard let text = text(key) else { return nil }
        if let number = Self.decimal(text.text), number >= low, number <= high { return number }
        let remedy = low == 0 ? "Use digits, such as 10" : "Use digits; the minimum is \(low)"
        findings.report(
            .value, at: text.offset, "`\(key)` must be a whole number, not `\(text.text)`",
            Self.decimal(text.text) != nil ? "It must be between \(low) and \(high)" : remedy)
        return nil
    }

    private static func decimal(_ text: String) -> Int? {
        guard text.utf8.allSatisfy({ (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }),
            text == "0" || !text.hasPrefix("0")
        else { return nil }
        return Int(text)
    }

    /// `true` or `false`; YAML's other booleans, such as `yes`, are errors.
    func flag(_ key: String) -> Bool? {
        guard let text = text(key) else { return nil }
        switch text.text {
        case "true": return true
        case "false": return false
        default:
            findings.report(
                .value, at: text.offset, "`\(key)` must be true or false, not `\(text.text)`", "Use true or false")
            return nil
        }
    }

    /// A case of an enumeration, by its raw value.
    func choice<Choice: RawRepresentable<String> & CaseIterable>(_ key: String, of type: Choice.Type) -> Choice? {
        text(key).flatMap { choice($0, named: "`\(key)`", of: type) }
    }

    /// A list of cases of an enumeration, in file order.
    func choices<Choice: RawRepresentable<String> & CaseIterable>(_ key: String, of type: Choice.Type) -> [Choice]? {
        texts(key)?.compactMap { choice($0, named: "`\(key)`", of: type) }
    }

    private func choice<Choice: RawRepresentable<String> & CaseIterable>(
        _ text: Excerpt, named name: String, of type: Choice.Type
    ) -> Choice? {
        if let choice = Choice(rawValue: text.text) { return choice }
        let words = Choice.allCases.map(\.rawValue)
        findings.report(
            .value, at: text.offset, "`\(text.text)` is not a valid value for \(name)",
            "Use " + listed(words, "or"))
        return nil
    }

    /// A list of texts; a single text is an error, because `tags: a, b` would be one tag.
    func texts(_ key: String) -> [Excerpt]? {
        entry(key).flatMap(texts)
    }

    func texts(_ entry: YAMLEntry) -> [Excerpt]? {
        list(entry)?.compactMap { text($0, key: entry.key, named: "an entry of `\(entry.key)`") }
    }

    /// The values of a list, which must not be empty.
    func list(_ entry: YAMLEntry) -> [YAMLValue]? {
        switch entry.value.content {
        case .refused: return nil
        case .sequence(let values) where !values.isEmpty: return values
        case .sequence:
            findings.report(
                .emptyText, at: entry.value.offset, "`\(entry.key)` is an empty list", "Add an entry, or remove the key"
            )
        case .scalar, .mapping:
            findings.report(
                .value, at: entry.value.offset, "`\(entry.key)` must be a list, not \(entry.value.kindName)",
                "Write it as [one, two] or as lines that start with `- `")
        }
        return nil
    }

    /// The mappings of a list, each read with `keys`.
    func records(_ entry: YAMLEntry, of what: String, keys: [String]) -> [Fields]? {
        list(entry)?.compactMap { fields($0, of: what, keys: keys) }
    }

    /// A value that must be a mapping.
    func fields(_ value: YAMLValue, of what: String, keys: [String]) -> Fields? {
        switch value.content {
        case .mapping(let entries):
            return Fields(entries, of: what, keys: keys, at: value.offset, findings: findings)
        case .refused:
            return nil
        case .scalar, .sequence:
            findings.report(
                .value, at: value.offset, "\(capitalised(what)) must be a mapping, not \(value.kindName)",
                "Write { \(keys.first ?? "key"): ... }, or lines of `key: value`")
            return nil
        }
    }
}
