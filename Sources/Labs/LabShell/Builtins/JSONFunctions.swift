import BSON
import ShellSyntax
import Signatures

/// JSON string literals.
enum JSONString {
    static func quoted(_ text: String) -> String { ExtendedJSON.relaxed(.string(text)) }
}

extension Machine {
    fileprivate mutating func countParsing(_ text: String, at span: SourceSpan) throws(Interruption) {
        if text.utf8.count > 4_096 { try step(text.utf8.count / 64, at: span) }
    }

    fileprivate mutating func indent(_ value: Value) throws(Interruption) -> String {
        if case .string(let text) = value { return String(text.prefix(10)) }
        guard case .number(let number) = value else { return "" }
        return String(repeating: " ", count: Int(max(0, min(number.isNaN ? 0 : number, 10))))
    }

    /// Applies the reviver of `JSON.parse` to a value, children first.
    fileprivate mutating func revived(_ value: Value, _ name: String, _ call: Call) throws(Interruption) -> Value {
        try inside(call.span) { (machine) throws(Interruption) in
            if case .object(let reference) = value, machine.isDocument(value) || machine.isArray(value) {
                for (key, inner) in try machine.fields(of: value, at: call.span) {
                    let new = try machine.revived(inner, key, call)
                    machine.state.heap.hold(new)
                    if let index = Int(key), machine.isArray(value) {
                        _ = machine.state.heap.withArray(reference) { if index < $0.count { $0[index] = new } }
                    } else if case .undefined = new {
                        _ = machine.state.heap.withFields(reference) { $0[key] = nil }
                    } else {
                        _ = machine.state.heap.withFields(reference) { $0[key] = new }
                    }
                }
            }
            return try machine.call(call[1], [.string(name), value], at: call.span)
        }
    }
}

private let jsonParameters: [Parameter] = [.any("value"), .any("replacer").optional, .any("indent").optional]

let jsonNamespace = MemberTable(
    "JSON", "JavaScript's JSON functions",
    [
        Method("stringify", jsonParameters, .computes, "A value as JSON.", example: "JSON.stringify({ a: 1 })") {
            machine, call in
            let text = try machine.json(call[0], indent: try machine.indent(call[2]), replacer: call[1], at: call.span)
            return try text.map { text in try machine.checked(text, at: call.span) }
                ?? .undefined
        },
        Method("parse", [.any("text"), .function("reviver").optional], .computes, "Parses a JSON string.") {
            machine, call in
            let text = try machine.text(of: call[0], at: call.span)
            try machine.countParsing(text, at: call.span)
            let parsed: BSONValue
            do throws(BSONError) {
                parsed = try ExtendedJSON.parse(text)
            } catch {
                throw Interruption.error(ShellError("SyntaxError", "Invalid JSON: \(error.message).", at: call.span))
            }
            let value = machine.value(of: parsed, plain: true)
            return call[1].isNullish ? value : try machine.revived(value, "", call)
        },
    ])

let ejsonNamespace = MemberTable(
    "EJSON", "Extended JSON",
    [
        Method(
            "stringify", jsonParameters + [.document("options").optional], .computes,
            "A value as Extended JSON; relaxed, unless the options say { relaxed: false }.",
            example: "EJSON.stringify(db.orders.findOne())"
        ) { machine, call in
            let hasOptions = machine.isDocument(call[1])
            if !call[1].isNullish, !hasOptions {
                try machine.ignore(
                    ShellError("", "EJSON.stringify does not support a replacer.", at: call.span, remedy: "Pass null."))
            }
            let value = try machine.bson(of: call[0], at: call.span)
            let options = try machine.options(hasOptions ? call[1] : call[3], at: call.span)
            let text = options["relaxed"]?.truthy == false ? ExtendedJSON.canonical(value) : ExtendedJSON.relaxed(value)
            let indented = text.indentedJSON(by: try machine.indent(call[2]), maxBytes: machine.limits.stringBytes)
            return try machine.checked(indented, at: call.span)
        },
        Method("parse", [.string("text")], .computes, "Parses an Extended JSON string.") { machine, call in
            try machine.parseExtendedJSON(try machine.text(of: call[0], at: call.span), call)
        },
        Method(
            "deserialize", [.any("value")], .computes,
            "Converts the $oid, $date and similar objects of a pasted export.",
            example: "EJSON.deserialize({ $date: \"2026-01-01T00:00:00Z\" })"
        ) { machine, call in
            try machine.parseExtendedJSON(ExtendedJSON.relaxed(try machine.bson(of: call[0], at: call.span)), call)
        },
    ])

extension Machine {
    fileprivate mutating func parseExtendedJSON(_ text: String, _ call: Call) throws(Interruption) -> Value {
        try countParsing(text, at: call.span)
        do throws(BSONError) {
            return value(of: try ExtendedJSON.parse(text))
        } catch {
            throw .error(ShellError("SyntaxError", "Invalid Extended JSON: \(error.message).", at: call.span))
        }
    }
}
