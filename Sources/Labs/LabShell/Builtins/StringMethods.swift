import BSON
import QueryLanguage
import Signatures

extension Machine {
    func receiverText(_ call: Call) -> String { if case .string(let text) = call.receiver { text } else { "" } }

    /// Call this before normalizing, which cannot be interrupted.
    mutating func chargeForNormalizing(_ text: String, _ call: Call) throws(Interruption) {
        try step(CombiningMarks.steps(toNormalize: text), at: call.span)
    }

    /// The UTF-16 code unit at the index in the call's first argument; nil if it is out of range.
    fileprivate mutating func unit(_ call: Call) throws(Interruption) -> UInt16? {
        let index = call[0].isNullish ? 0 : try number(of: call[0])
        return index.magnitude < 1e9 || index.isNaN ? receiverText(call).unit(at: index.isNaN ? 0 : Int(index)) : nil
    }

    fileprivate mutating func argument(_ call: Call, _ index: Int) throws(Interruption) -> String {
        try text(of: call[index], at: call.span)
    }
}

private func string(_ units: some Sequence<UInt16>) -> Value { .string(String(decoding: Array(units), as: UTF16.self)) }

private func padded(_ machine: inout Machine, _ call: Call, atStart: Bool) throws(Interruption) -> Value {
    let text = machine.receiverText(call)
    let wanted = try machine.number(of: call[0])
    let filler = call[1].isNullish ? " " : try machine.text(of: call[1], at: call.span)
    guard wanted.isFinite, wanted > Double(text.utf16.count), !filler.isEmpty else { return .string(text) }
    try machine.checkLength(Int(min(wanted, 0x1p32)), at: call.span)
    let missing = Int(wanted) - text.utf16.count
    let unit = Array(filler.utf16)
    let padding = String(decoding: (0..<missing).map { unit[$0 % unit.count] }, as: UTF16.self)
    return .string(atStart ? padding + text : text + padding)
}

private let stringParts: [Method] = [
    Method("length", [], .computes, "The number of UTF-16 units.", isProperty: true) { machine, call in
        .int(machine.receiverText(call).utf16.count)
    },
    Method("charAt", [.number("index").optional], .computes, "The character at an index.") { machine, call in
        try machine.unit(call).map { string([$0]) } ?? .string("")
    },
    Method("charCodeAt", [.number("index").optional], .computes, "The UTF-16 unit at an index.") { machine, call in
        .number(try machine.unit(call).map(Double.init) ?? .nan)
    },
    Method("at", [.number("index")], .computes, "The character at an index; -1 is the last.") { machine, call in
        let text = machine.receiverText(call)
        let index = try machine.number(of: call[0]).rounded(.towardZero)
        let place = index < 0 ? index + Double(text.utf16.count) : index
        return Int(exactly: place).flatMap(text.unit).map { string([$0]) } ?? .undefined
    },
    Method(
        "slice", [.any("start").optional, .any("end").optional], .computes,
        "A substring; negative indexes count from the end."
    ) { machine, call in
        let text = machine.receiverText(call)
        let count = text.utf16.count
        let start = try machine.position(call[0], count: count, otherwise: 0)
        let end = try machine.position(call[1], count: count, otherwise: count)
        return .string(start < end ? text.part(start..<end) : "")
    },
    Method("substring", [.any("start"), .any("end").optional], .computes, "The substring between two indexes.") {
        machine, call in
        let text = machine.receiverText(call)
        let count = text.utf16.count
        var places: [Int] = []
        for (index, otherwise) in [(0, 0), (1, count)] {
            let number = call[index].isNullish ? Double(otherwise) : try machine.number(of: call[index])
            places.append(number.isNaN ? 0 : Int(max(0, min(number.rounded(.towardZero), Double(count)))))
        }
        return .string(text.part(min(places[0], places[1])..<max(places[0], places[1])))
    },
    Method(
        "split", [.any("separator").optional, .number("limit").optional], .computes, "The parts between separators."
    ) { machine, call in
        let text = machine.receiverText(call)
        if call[0].isNullish { return try machine.array([.string(text)]) }
        var parts: [Value]
        if let regex = machine.regularExpression(call[0]) {
            parts = try machine.split(text, by: regex, at: call.span)
        } else {
            let separator = try machine.argument(call, 0)
            let texts =
                separator.isEmpty ? text.unicodeScalars.map { String($0) } : StringFunctions.split(text, by: separator)
            parts = texts.map { .string($0) }
        }
        try machine.step(parts.count / 64, at: call.span)
        if !call[1].isNullish { parts = Array(parts.prefix(Int(max(0, min(try machine.number(of: call[1]), 1e9))))) }
        return try machine.array(parts)
    },
    Method("concat", [.rest("texts")], .computes, "Concatenates strings.") { machine, call in
        var text = machine.receiverText(call)
        for argument in call.arguments {
            text += try machine.text(of: argument, at: call.span)
            try machine.checkLength(text.utf8.count, at: call.span)
        }
        return .string(text)
    },
    Method("repeat", [.number("count")], .computes, "Repeats the text.") { machine, call in
        let count = try machine.number(of: call[0])
        let text = machine.receiverText(call)
        guard count >= 0, count.isFinite else {
            throw Interruption.error(
                ShellError("RangeError", "Invalid count value: \(NumberText.text(count)).", at: call.span))
        }
        let times = text.isEmpty ? 0 : Int(min(count, 0x1p32))
        try machine.checkLength(times * text.utf8.count, at: call.span)
        return .string(text.repeated(times))
    },
    Method("padStart", [.number("length"), .any("filler").optional], .computes, "Pads the text at the start.") {
        machine, call in try padded(&machine, call, atStart: true)
    },
    Method("padEnd", [.number("length"), .any("filler").optional], .computes, "Pads the text at the end.") {
        machine, call in try padded(&machine, call, atStart: false)
    },
]

private let stringQueries: [Method] = [
    Method("includes", [.any("text")], .computes, "Whether it contains a substring.") { machine, call in
        let search = TextSearch(Array(try machine.argument(call, 0).utf8))
        return .bool(search.firstMatchOffset(in: Array(machine.receiverText(call).utf8)) != nil)
    },
    Method("indexOf", [.any("text"), .number("from").optional], .computes, "The first index of a substring, or -1.") {
        machine, call in
        let text = machine.receiverText(call)
        let from = try machine.position(call[1], count: text.utf16.count, otherwise: 0)
        let search = TextSearch(Array(try machine.argument(call, 0).utf8))
        let found = search.firstMatchOffset(in: Array(text.utf8), from: text.byteOffset(ofUTF16: from))
        return .int(found.map(text.utf16Offset) ?? -1)
    },
    Method("lastIndexOf", [.any("text")], .computes, "The last index of a substring, or -1.") { machine, call in
        let text = machine.receiverText(call)
        let search = TextSearch(try machine.argument(call, 0).utf8.reversed())
        let fromEnd = search.firstMatchOffset(in: text.utf8.reversed())
        return .int(fromEnd.map { text.utf16Offset(ofByte: text.utf8.count - search.needle.count - $0) } ?? -1)
    },
    Method("startsWith", [.any("text")], .computes, "Whether it starts with a string.") { machine, call in
        .bool(machine.receiverText(call).utf8.starts(with: try machine.argument(call, 0).utf8))
    },
    Method("endsWith", [.any("text")], .computes, "Whether it ends with a string.") { machine, call in
        let end = try machine.argument(call, 0).utf8
        return .bool(machine.receiverText(call).utf8.suffix(end.count).elementsEqual(end))
    },
    Method(
        "localeCompare", [.any("text")], .computes,
        "-1, 0 or 1: whether it sorts before, equal to or after another string."
    ) { machine, call in
        let other = try machine.argument(call, 0)
        let text = machine.receiverText(call)
        try machine.step((text.utf8.count + other.utf8.count) / 64, at: call.span)
        // Two Unicode forms of one text are equal, which the collation knows only for Latin letters.
        if ![text, other].contains(where: CombiningMarks.exceedLimit), text == other { return .int(0) }
        return .int(Collation.english.compare(.string(text), .string(other)).signum())
    },
    Method("toUpperCase", [], .computes, "In upper case.") { machine, call in
        .string(machine.receiverText(call).uppercased())
    },
    Method("toLowerCase", [], .computes, "In lower case.") { machine, call in
        .string(machine.receiverText(call).lowercased())
    },
    Method("trim", [], .computes, "Removes whitespace at both ends.") { machine, call in
        .string(machine.receiverText(call).trimmed(start: true, end: true))
    },
    Method("trimStart", [], .computes, "Removes whitespace at the start.") { machine, call in
        .string(machine.receiverText(call).trimmed(start: true, end: false))
    },
    Method("trimEnd", [], .computes, "Removes whitespace at the end.") { machine, call in
        .string(machine.receiverText(call).trimmed(start: false, end: true))
    },
    Method("toString", [], .computes, "The string itself.") { _, call in call.receiver },
    Method("valueOf", [], .computes, "The string itself.") { _, call in call.receiver },
]

extension String {
    func trimmed(start: Bool, end: Bool) -> String {
        var view = unicodeScalars[...]
        if start { view = view.drop { $0.properties.isWhitespace } }
        if end { while let last = view.last, last.properties.isWhitespace { view.removeLast() } }
        return String(view)
    }

    /// The text `count` times. Its bytes are written directly, which is faster than appending.
    func repeated(_ count: Int) -> String {
        var text = self
        return text.withUTF8 { utf8 in
            String(unsafeUninitializedCapacity: utf8.count * count) { buffer in
                if utf8.count == 1 {
                    buffer.initialize(repeating: utf8[0])
                } else {
                    for turn in 0..<count {
                        _ = buffer[(turn * utf8.count)...].initialize(from: utf8)
                    }
                }
                return utf8.count * count
            }
        }
    }
}

let stringTable = MemberTable(
    "string", "JavaScript's strings", stringParts + stringQueries + stringMatching + stringForms)
