import Foundation
import Signatures

/// Legacy, Unicode and locale methods of strings, and aliases.
let stringForms: [Method] = [
    Method("codePointAt", [.number("index").optional], .computes, "The code point at an index.") { machine, call in
        let units = Array(machine.receiverText(call).utf16)
        let index = call[0].isNullish ? 0 : try machine.number(of: call[0]).rounded(.towardZero)
        guard index >= 0, index < Double(units.count) else { return .undefined }
        let first = units[Int(index)]
        guard UTF16.isLeadSurrogate(first), let next = units.dropFirst(Int(index) + 1).first else {
            return .int(Int(first))
        }
        return .number(Double(UTF16.decode(UTF16.EncodedScalar([first, next])).value))
    },
    Method("substr", [.any("start"), .any("length").optional], .computes, "A part of a given length.") {
        machine, call in
        let text = machine.receiverText(call)
        let end = text.utf16.count
        let start = try machine.position(call[0], count: end, otherwise: 0)
        let length = call[1].isNullish ? Double(end) : try machine.number(of: call[1])
        let count = length.isNaN ? 0 : max(0, min(length, Double(end - start)))
        return .string(text.part(start..<start + Int(count)))
    },
    Method("normalize", [.any("form").optional], .computes, "In a Unicode normal form; NFC by default.") {
        machine, call in
        let text = machine.receiverText(call)
        let form = call[0].isNullish ? "NFC" : try machine.text(of: call[0], at: call.span)
        try machine.checkMarks(in: form, at: call.span)
        // ASCII is the same in all forms, and normalizing is slow.
        if ["NFC", "NFD", "NFKC", "NFKD"].contains(form), text.utf8.allSatisfy({ $0 < 0x80 }) { return .string(text) }
        try machine.chargeForNormalizing(text, call)
        switch form {
        case "NFC": return .string(text.precomposedStringWithCanonicalMapping)
        case "NFD": return .string(text.decomposedStringWithCanonicalMapping)
        case "NFKC": return .string(text.precomposedStringWithCompatibilityMapping)
        case "NFKD": return .string(text.decomposedStringWithCompatibilityMapping)
        default:
            throw Interruption.error(
                ShellError("RangeError", "The normalization form should be one of NFC, NFD, NFKC, NFKD.", at: call.span)
            )
        }
    },
    Method("toLocaleUpperCase", [], .computes, "In upper case.") { machine, call in
        .string(machine.receiverText(call).uppercased())
    },
    Method("toLocaleLowerCase", [], .computes, "In lower case.") { machine, call in
        .string(machine.receiverText(call).lowercased())
    },
    Method("trimLeft", [], .computes, "The old name of trimStart.") { machine, call in
        .string(machine.receiverText(call).trimmed(start: true, end: false))
    },
    Method("trimRight", [], .computes, "The old name of trimEnd.") { machine, call in
        .string(machine.receiverText(call).trimmed(start: false, end: true))
    },
]
