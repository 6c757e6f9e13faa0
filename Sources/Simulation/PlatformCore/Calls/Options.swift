import Assertions
package import BSON
package import QueryLanguage
package import Signatures
package import SimKernel

/// Reads a document of options against their declarations, with errors that name the option.
package struct Options {
    package let document: BSONDocument
    /// The method or part that the document belongs to, for messages.
    package let owner: String
    /// Types and ranges; nil if the learner chooses the field names.
    package let declared: [MethodOption]?

    package init(_ document: BSONDocument, of owner: String, _ declared: [MethodOption]? = nil) {
        self.document = document
        self.owner = owner
        self.declared = declared
    }

    /// The same document with different declarations.
    package func reading(_ declared: [MethodOption]) -> Options { Options(document, of: owner, declared) }

    package func refuseUndeclared() throws(CommandError) {
        guard let declared else { return }
        try refuseUnknown(declared.map(\.name))
    }

    /// Treats the options that only stored editions have as unknown.
    package func refuseHidden() throws(CommandError) {
        guard let declared else { return }
        try refuseUnknown(declared.filter { !$0.isHidden }.map(\.name))
    }

    /// The type and range of an option. Reading an undeclared option is a bug, because no caller could pass it; the
    /// assertion makes any test of the method catch that.
    private func kind(_ key: String) -> MethodOption.Kind? {
        guard let declared else { return nil }
        guard let option = declared.first(where: { $0.name == key }) else {
            Assert.fail("\(owner) reads \(key), which is not declared.")
            return nil
        }
        return option.kind
    }

    package func refuseUnknown(_ known: [String]) throws(CommandError) {
        for key in document.keys where !known.contains(key) {
            let listed = known.filter { name in declared?.first { $0.name == name }?.isHidden != true }
            throw .badValue("\(owner) has no option \"\(key)\". Valid options: \(listed.joined(separator: ", ")).")
        }
    }

    /// The value of an option; nil if it is omitted, null or undefined.
    package func value(_ key: String) -> BSONValue? {
        _ = kind(key)
        guard let value = document[key], value != .null, value != .undefined else { return nil }
        return value
    }

    /// Unlike `value`, this counts null, which turns a setting off.
    package func has(_ key: String) -> Bool { value(key) != nil || document[key] == .null }

    package func string(_ key: String) throws(CommandError) -> String? {
        guard let value = value(key) else { return nil }
        guard let text = value.string else {
            throw .typeMismatch("\(owner): \(key) must be text, not \(value.typeName).")
        }
        return text
    }

    package func required(_ key: String) throws(CommandError) -> String {
        guard let text = try string(key) else {
            throw .badValue("\(owner) needs \(key). Add it to the document.")
        }
        guard !text.isEmpty else {
            throw .badValue("\(owner): \(key) must not be empty.")
        }
        return text
    }

    package func integer(_ key: String, in range: ClosedRange<Int64>) throws(CommandError) -> Int64? {
        guard let value = value(key) else { return nil }
        guard let number = value.int64 else {
            throw .typeMismatch("\(owner): \(key) must be a whole number, not \(value.typeName).")
        }
        guard range.contains(number) else {
            throw .badValue("\(owner): \(key) must be from \(range.lowerBound) to \(range.upperBound), not \(number).")
        }
        return number
    }

    /// A whole number in its declared range.
    package func integer(_ key: String) throws(CommandError) -> Int64? {
        guard case .integer(let range)? = kind(key) else { return undeclared(key, "integer") }
        return try integer(key, in: range)
    }

    /// A number in its declared range.
    package func number(_ key: String) throws(CommandError) -> Double? {
        guard case .number(let range)? = kind(key) else { return undeclared(key, "number") }
        return try number(key, in: range)
    }

    /// One of the declared words.
    package func choice(_ key: String) throws(CommandError) -> String? {
        guard case .choice(let known)? = kind(key) else { return undeclared(key, "choice") }
        guard let word = try string(key) else { return nil }
        guard known.contains(word) else {
            throw .badValue("\(owner): \(key) must be \(known.joined(separator: " or ")), not \"\(word)\".")
        }
        return word
    }

    /// The enum case that an option names.
    package func choice<Choice: CaseIterable & RawRepresentable>(
        _ key: String, of type: Choice.Type
    ) throws(CommandError) -> Choice? where Choice.RawValue == String {
        guard let word = try string(key) else { return nil }
        if let choice = Choice(rawValue: word) { return choice }
        let known = Choice.allCases.map { $0.rawValue }.joined(separator: ", ")
        throw .badValue("\(owner): there is no \(key) \"\(word)\". Expected one of: \(known).")
    }

    /// A span of time in its declared range; `text` writes the bounds in the error.
    package func span(
        _ key: String, boundsAs text: (Micros) -> String = Options.text
    ) throws(CommandError) -> Micros? {
        guard case .span(let range)? = kind(key) else { return undeclared(key, "span") }
        return try span(key, in: range, boundsAs: text)
    }

    package func span(
        _ key: String, in range: ClosedRange<Micros>, boundsAs text: (Micros) -> String = Options.text
    ) throws(CommandError) -> Micros? {
        guard let value = value(key) else { return nil }
        let span = try Span.parse(value, named: "\(owner): \(key)")
        guard range.contains(span) else {
            throw .badValue(
                "\(owner): \(key) must be from \(text(range.lowerBound)) to \(text(range.upperBound))."
                    + Span.remedy(for: value, in: range))
        }
        return span
    }

    /// Formats a duration, such as "90s" or "250ms".
    package static func text(_ span: Micros) -> String {
        if span >= 3_600_000_000, span % 3_600_000_000 == 0 { return "\(span / 3_600_000_000)h" }
        if span >= 1_000_000, span % 1_000_000 == 0 { return "\(span / 1_000_000)s" }
        return span % 1_000 == 0 ? "\(span / 1_000)ms" : "\(Double(span) / 1_000)ms"
    }

    private func undeclared<Value>(_ key: String, _ kind: String) -> Value? {
        Assert.fail("\(owner) reads \(key) as \(kind), which is not how it is declared.")
        return nil
    }

    package func number(_ key: String, in range: ClosedRange<Double>) throws(CommandError) -> Double? {
        guard let value = value(key) else { return nil }
        guard let number = value.double else {
            throw .typeMismatch("\(owner): \(key) must be a number, not \(value.typeName).")
        }
        guard range.contains(number) else {
            throw .badValue("\(owner): \(key) must be from \(range.lowerBound) to \(range.upperBound), not \(number).")
        }
        return number
    }

    package func bool(_ key: String) throws(CommandError) -> Bool? {
        guard let value = value(key) else { return nil }
        guard let flag = value.bool else {
            throw .typeMismatch("\(owner): \(key) must be true or false, not \(value.typeName).")
        }
        return flag
    }

    /// - Parameter refusesUnknown: False if the valid options depend on the call, so the caller checks them itself.
    package func options(_ key: String, refusesUnknown: Bool = true) throws(CommandError) -> Options? {
        guard let value = value(key) else { return nil }
        guard let document = value.document else {
            throw .typeMismatch("\(owner): \(key) must be a document, not \(value.typeName).")
        }
        let options = Options(document, of: "\(owner) \(key)", inner(key))
        if refusesUnknown { try options.refuseUndeclared() }
        return options
    }

    package func documents(_ key: String) throws(CommandError) -> [Options] {
        let inner = inner(key)
        let options = try list(key) { value in value.document.map { Options($0, of: "\(owner) \(key)", inner) } }
        for each in options { try each.refuseUndeclared() }
        return options
    }

    /// The declarations for an option's nested documents; nil if the learner chooses the field names.
    private func inner(_ key: String) -> [MethodOption]? {
        switch kind(key) {
        case .document(let options)?, .documents(let options)?: options
        case .other(_, let options)?: options.isEmpty ? nil : options
        default: nil
        }
    }

    package func strings(_ key: String) throws(CommandError) -> [String] {
        try list(key) { $0.string }
    }

    /// A string or an array of strings.
    package func names(_ key: String) throws(CommandError) -> [String] {
        if let name = value(key)?.string { return [name] }
        return try strings(key)
    }

    package func region(_ key: String) throws(CommandError) -> String? { try string(key).map(Names.region) }

    /// The key-value pairs of a document of strings, such as tags.
    package func pairs(_ key: String) throws(CommandError) -> [(String, String)] {
        guard let inner = try options(key) else { return [] }
        var pairs: [(String, String)] = []
        for name in inner.document.keys {
            pairs.append((name, try inner.string(name) ?? ""))
        }
        return pairs
    }

    private func list<Element>(
        _ key: String, _ convert: (BSONValue) -> Element?
    ) throws(CommandError) -> [Element] {
        guard let value = value(key) else { return [] }
        guard let array = value.array else {
            throw .typeMismatch("\(owner): \(key) must be an array, not \(value.typeName).")
        }
        var elements: [Element] = []
        for value in array {
            guard let element = convert(value) else {
                throw .typeMismatch("\(owner): \(key) must not contain a \(value.typeName).")
            }
            elements.append(element)
        }
        return elements
    }
}
