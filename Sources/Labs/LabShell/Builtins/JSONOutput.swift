import BSON
import ShellSyntax

/// The output buffer of `JSON.stringify`.
struct JSONOutput {
    private(set) var text = ""
    /// The indentation of one level; empty to write everything on one line.
    let indent: String
    /// A newline followed by the indentation of the current level.
    private var newline = "\n"
    /// The arrays and objects currently being written, to detect cycles.
    private var open: Set<Reference> = []

    /// The function that gives each field's value, if there is one.
    let replacer: Value
    /// The allowlist of fields to write, in order; nil to write all.
    let names: [String]?

    init(indent: String, replacer: Value = .undefined, names: [String]? = nil) {
        self.indent = indent
        self.replacer = replacer
        self.names = names
    }

    mutating func append(_ part: String) { text += part }

    /// Opens an array or object. Returns false if it is already open, which means a cycle.
    mutating func enter(_ reference: Reference) -> Bool {
        newline += indent
        return open.insert(reference).inserted
    }

    /// Begins an element or a field.
    mutating func separate(isFirst: Bool) {
        if !isFirst { text += "," }
        if !indent.isEmpty { text += newline }
    }

    mutating func leave(_ reference: Reference, isEmpty: Bool, closing: String) {
        newline.unicodeScalars.removeLast(indent.unicodeScalars.count)
        if !isEmpty, !indent.isEmpty { text += newline }
        text += closing
        open.remove(reference)
    }
}

extension Machine {
    /// `JSON.stringify`; nil for what JSON leaves out.
    ///
    /// `replacer` is a function of a field's name and value, or an array of the names to write.
    mutating func json(
        _ value: Value, indent: String, replacer: Value = .undefined, at span: SourceSpan
    ) throws(Interruption) -> String? {
        var names: [String]?
        if isArray(replacer) {
            names = []
            for name in try elements(of: replacer, at: span) { names?.append(try text(of: name, at: span)) }
        }
        var output = JSONOutput(indent: indent, replacer: isCallable(replacer) ? replacer : .undefined, names: names)
        let value = try replaced(value, "", output, at: span)
        guard !isLeftOutOfJSON(value) else { return nil }
        try write(value, to: &output, at: span)
        return output.text
    }

    private mutating func replaced(
        _ value: Value, _ name: String, _ output: JSONOutput, at span: SourceSpan
    ) throws(Interruption) -> Value {
        guard !output.replacer.isNullish else { return value }
        temporaryBytes += output.text.utf8.count
        defer { temporaryBytes -= output.text.utf8.count }
        return try call(output.replacer, [.string(name), value], at: span)
    }

    /// The fields of an object to write, after the allowlist and the replacer are applied.
    private mutating func written(
        _ reference: Reference, _ output: JSONOutput, at span: SourceSpan
    ) throws(Interruption) -> [(String, Value)] {
        var fields = try fields(of: .object(reference), at: span)
        if let names = output.names {
            try step(names.reduce(0) { $0 + 16 + $1.utf8.count } / 512, at: span)
            let known = PropertyMap(fields)
            fields = names.compactMap { name in known[name].map { (name, $0) } }
        }
        guard !output.replacer.isNullish else { return fields }
        var texts = SharedTexts()
        for index in fields.indices {
            fields[index].1 = try replaced(fields[index].1, fields[index].0, output, at: span)
            try collect(fields[index].1, &texts, at: span)
        }
        return fields
    }

    private func isLeftOutOfJSON(_ value: Value) -> Bool {
        if case .undefined = value { true } else { isCallable(value) }
    }

    private mutating func write(
        _ value: Value, to output: inout JSONOutput, at span: SourceSpan
    ) throws(Interruption) {
        try step(at: span)
        try checkLength(output.text.utf8.count, at: span)
        switch value {
        case .undefined, .null: output.append("null")
        case .bool(let value): output.append(value ? "true" : "false")
        case .number(let number): output.append(number.isFinite ? NumberText.text(number) : "null")
        case .string(let text): output.append(JSONString.quoted(text))
        case .object(let reference):
            let before = temporaryBytes
            defer { temporaryBytes = before }
            try inside(span) { (machine) throws(Interruption) in
                try machine.write(object: reference, to: &output, at: span)
            }
        }
    }

    private mutating func write(
        object reference: Reference, to output: inout JSONOutput, at span: SourceSpan
    ) throws(Interruption) {
        switch state.heap[reference] {
        case .date(let milliseconds): output.append(DateString.iso(milliseconds).map(JSONString.quoted) ?? "null")
        case .bson(let bson): output.append(JSONString.quoted(BSONText.plain(bson)))
        case .array(let values):
            try enter(reference, of: &output, at: span)
            output.append("[")
            for (index, value) in values.enumerated() {
                output.separate(isFirst: index == 0)
                let value = try replaced(value, String(index), output, at: span)
                try write(isLeftOutOfJSON(value) ? .null : value, to: &output, at: span)
            }
            output.leave(reference, isEmpty: values.isEmpty, closing: "]")
        case .document, .lazyDocument, .error:
            try enter(reference, of: &output, at: span)
            output.append("{")
            var isEmpty = true
            for (key, value) in try written(reference, output, at: span) where !isLeftOutOfJSON(value) {
                output.separate(isFirst: isEmpty)
                output.append(JSONString.quoted(key) + (output.indent.isEmpty ? ":" : ": "))
                try write(value, to: &output, at: span)
                isEmpty = false
            }
            output.leave(reference, isEmpty: isEmpty, closing: "}")
        default: output.append("{}")
        }
    }

    private func enter(
        _ reference: Reference, of output: inout JSONOutput, at span: SourceSpan
    ) throws(Interruption) {
        guard output.enter(reference) else {
            throw .error(
                ShellError(
                    "TypeError", "Converting circular structure to JSON.", at: span,
                    remedy: "Remove the circular reference."))
        }
    }
}

extension String {
    /// Pretty-prints single-line JSON, with one line per element and field. Stops once the result is longer than
    /// `maxBytes`.
    func indentedJSON(by indent: String, maxBytes: Int) -> String {
        guard !indent.isEmpty else { return self }
        var result = ""
        var level = 0
        var isInString = false
        var isEscaped = false
        var previous: Unicode.Scalar?
        func newline() -> String { "\n" + String(repeating: indent, count: level) }
        for scalar in unicodeScalars {
            if result.utf8.count > maxBytes { break }
            if isInString {
                isInString = isEscaped || scalar != "\""
                isEscaped = !isEscaped && scalar == "\\"
                result.unicodeScalars.append(scalar)
                continue
            }
            switch scalar {
            case " ": continue
            case "]", "}":
                level -= 1
                if previous != "[", previous != "{" { result += newline() }
            case _ where previous == "[" || previous == "{" || previous == ",": result += newline()
            default: break
            }
            if scalar == "[" || scalar == "{" { level += 1 }
            isInString = scalar == "\""
            result.unicodeScalars.append(scalar)
            if scalar == ":" { result += " " }
            previous = scalar
        }
        return result
    }
}
