import ShellSyntax
import Signatures

let objectTable = MemberTable(
    "object", "Documents and other objects",
    [
        Method("hasOwnProperty", [.any("name")], .computes, "Whether it has a field.") { machine, call in
            let name = try machine.text(of: call[0], at: call.span)
            return .bool(machine.ownMember(call.receiver, name) != nil)
        },
        Method("toString", [], .computes, "As text.") { machine, call in
            .string(try machine.text(of: call.receiver, at: call.span))
        },
        Method("propertyIsEnumerable", [.any("name")], .computes, "Whether it has a field.") { machine, call in
            .bool(machine.ownMember(call.receiver, try machine.text(of: call[0], at: call.span)) != nil)
        },
        Method("valueOf", [], .computes, "The object itself.") { _, call in call.receiver },
    ])

let functionTable = MemberTable(
    "function", "Functions",
    [
        Method("name", [], .computes, "Its name.", isProperty: true) { machine, call in
            guard case .object(let reference) = call.receiver else { return .string("") }
            switch machine.state.heap[reference] {
            case .function(let closure): return .string(closure.name)
            case .method(let method, _): return .string(method.name)
            default: return .string("")
            }
        },
        Method("call", [.any("this"), .rest("arguments")], .computes, "Calls it.") { machine, call in
            try machine.forward(Array(call.arguments.dropFirst()), to: call.receiver, this: call[0], at: call.span)
        },
        Method("apply", [.any("this"), .any("arguments").optional], .computes, "Calls it with an array of arguments.") {
            machine, call in
            let arguments = call[1].isNullish ? [] : try machine.elements(of: call[1], at: call.span)
            return try machine.call(call.receiver, arguments, this: call[0], at: call.span)
        },
        Method("bind", [.any("this"), .rest("arguments")], .computes, "A function with its first arguments bound.") {
            machine, call in
            // The receiver holds the function, `this` and its arguments, where they stay reachable.
            let bound = try machine.array([call.receiver] + call.arguments)
            return try machine.object(.method(boundCall, receiver: bound))
        },
        Method("length", [], .computes, "How many parameters it has before a default value.", isProperty: true) {
            machine, call in
            guard case .object(let reference) = call.receiver else { return .int(0) }
            switch machine.state.heap[reference] {
            case .function(let closure): return .int(closure.node.parameters.prefix { $0.defaultValue == nil }.count)
            case .method(let method, _): return .int(method.arity.lowerBound)
            default: return .int(0)
            }
        },
        Method("toString", [], .computes, "As text.") { machine, call in
            .string(try machine.text(of: call.receiver, at: call.span))
        },
    ])

private let boundCall = Method("bound", [.rest("arguments")], .computes, "A function with bound arguments.") {
    machine, call in
    let bound = machine.receiverArray(call)
    try machine.checkCount(bound.count + call.count, at: call.span)
    let this: Value = bound.dropFirst().first ?? .undefined
    let arguments: [Value] = bound.dropFirst(2) + call.arguments
    return try machine.forward(arguments, to: bound.first ?? .undefined, this: this, at: call.span)
}

extension Machine {
    /// Calls a function with a copy of another call's arguments, which counts as memory until it returns.
    fileprivate mutating func forward(_ arguments: [Value], to function: Value, this: Value, at span: SourceSpan)
        throws(Interruption) -> Value
    {
        let before = temporaryBytes
        defer { temporaryBytes = before }
        try reserve(values: arguments.count, at: span)
        return try call(function, arguments, this: this, at: span)
    }

    /// Field names with their values.
    mutating func fields(of value: Value, at span: SourceSpan) throws(Interruption) -> [(String, Value)] {
        var fields: [(String, Value)] = []
        for key in try ownKeys(of: value, at: span) { fields.append((key, try member(value, key, at: span))) }
        return fields
    }
}

let objectNamespace = MemberTable(
    "Object", "Functions on objects",
    constructor: Method("Object", [.any("value").optional], .computes, "An object.") { machine, call in
        call[0].isNullish ? try machine.document([]) : call[0]
    },
    [
        Method("keys", [.any("object")], .computes, "The names of its fields.", example: "Object.keys({ a: 1 })") {
            machine, call in
            try machine.array(try machine.ownKeys(of: call[0], at: call.span).map { .string($0) })
        },
        Method("values", [.any("object")], .computes, "The values of its fields.") { machine, call in
            try machine.array(try machine.fields(of: call[0], at: call.span).map(\.1))
        },
        Method("entries", [.any("object")], .computes, "Pairs of name and value.") { machine, call in
            var pairs: [Value] = []
            for (key, value) in try machine.fields(of: call[0], at: call.span) {
                pairs.append(try machine.array([.string(key), value]))
            }
            return try machine.array(pairs)
        },
        Method("fromEntries", [.any("pairs")], .computes, "An object from pairs of name and value.") { machine, call in
            var fields: [(String, Value)] = []
            for pair in try machine.elements(of: call[0], at: call.span) {
                let parts = try machine.elements(of: pair, at: call.span)
                let key = try machine.name(of: parts.first ?? .undefined, at: call.span)
                fields.append((key, parts.count > 1 ? parts[1] : .undefined))
            }
            return try machine.document(fields)
        },
        Method("getOwnPropertyNames", [.any("object")], .computes, "The names of its fields; an array's length too.") {
            machine, call in
            let names = try machine.ownKeys(of: call[0], at: call.span)
            let hasLength = ["array", "string"].contains(machine.tableName(of: call[0]))
            return try machine.array((names + (hasLength ? ["length"] : [])).map { .string($0) })
        },
        Method("hasOwn", [.any("object"), .any("name")], .computes, "Whether an object has a field.") { machine, call in
            .bool(machine.ownMember(call[0], try machine.text(of: call[1], at: call.span)) != nil)
        },
        Method("is", [.any("left"), .any("right")], .computes, "Like ===, but NaN equals itself and 0 is not -0.") {
            machine, call in
            guard case .number(let left) = call[0], case .number(let right) = call[1] else {
                return .bool(machine.strictlyEqual(call[0], call[1]))
            }
            return .bool(left.isNaN ? right.isNaN : left == right && left.sign == right.sign)
        },
        Method("assign", [.any("target"), .rest("sources")], .computes, "Copies fields into the first object.") {
            machine, call in
            for source in call.arguments.dropFirst() where !source.isNullish {
                for (key, value) in try machine.fields(of: source, at: call.span) {
                    try machine.setMember(call[0], key, value, at: call.span)
                }
            }
            return call[0]
        },
    ])

let arrayNamespace = MemberTable(
    "Array", "Functions on arrays",
    constructor: Method("Array", [.rest("values")], .computes, "An array; with one number, of that length.") {
        machine, call in
        guard call.count == 1, case .number(let number) = call[0] else { return try machine.array(call.arguments) }
        guard let length = Int(exactly: number), length >= 0, length < 1 << 32 else {
            throw Interruption.error(ShellError("RangeError", "Invalid array length.", at: call.span))
        }
        try machine.checkCount(length, at: call.span)
        return try machine.array([Value](repeating: .undefined, count: length))
    },
    [
        Method("isArray", [.any("value")], .computes, "Whether a value is an array.") { machine, call in
            .bool(machine.isArray(call[0]))
        },
        Method("of", [.rest("values")], .computes, "An array of the arguments.") { machine, call in
            try machine.array(call.arguments)
        },
        Method(
            "from", [.any("list"), .function("f").optional], .computes, "An array of a list, or of { length: n }.",
            example: "Array.from({ length: 3 }, (_, i) => i)"
        ) { machine, call in
            var values: [Value]
            if machine.isDocument(call[0]) {
                let length = try machine.number(of: try machine.member(call[0], "length", at: call.span))
                guard length.isNaN || (length >= 0 && length < 0x1p32) else {
                    throw Interruption.error(ShellError("RangeError", "Invalid array length.", at: call.span))
                }
                let count = length.isNaN ? 0 : Int(length)
                try machine.checkCount(count, at: call.span)
                values = [Value](repeating: .undefined, count: count)
                try machine.reserve(values: values.count, at: call.span)
                if !call[1].isNullish { try machine.step(values.count / 64, at: call.span) }
            } else {
                values = try machine.elements(of: call[0], at: call.span)
            }
            if !call[1].isNullish {
                var texts = SharedTexts()
                for index in values.indices {
                    try machine.step(at: call.span)
                    values[index] = try machine.call(call[1], [values[index], .int(index)], at: call.span)
                    try machine.collect(values[index], &texts, at: call.span)
                }
            }
            return try machine.array(values)
        },
    ])

let stringNamespace = MemberTable(
    "String", "Strings",
    constructor: Method("String", [.any("value").optional], .computes, "A value as text.") { machine, call in
        .string(call.count == 0 ? "" : try machine.text(of: call[0], at: call.span))
    },
    [
        Method("fromCharCode", [.rest("units")], .computes, "A string from UTF-16 code units.") { machine, call in
            var units: [UInt16] = []
            for argument in call.arguments {
                units.append(UInt16(truncatingIfNeeded: machine.int32(try machine.number(of: argument))))
            }
            return .string(String(decoding: units, as: UTF16.self))
        },
        Method("fromCodePoint", [.rest("numbers")], .computes, "A string from Unicode code points.") { machine, call in
            var text = ""
            for argument in call.arguments {
                let number = try machine.number(of: argument)
                guard let scalar = UInt32(exactly: number).flatMap(Unicode.Scalar.init) else {
                    throw Interruption.error(
                        ShellError("RangeError", "Invalid code point \(NumberText.text(number))", at: call.span))
                }
                text.unicodeScalars.append(scalar)
            }
            return .string(text)
        },
    ])

/// `Error("why")`, `TypeError("why")` and the like.
func errorNamespace(_ name: String) -> MemberTable {
    MemberTable(
        name, "An error to throw",
        constructor: Method(
            name, [.any("message").optional], .computes, "An error with a message.", example: "throw \(name)(\"why\")"
        ) { machine, call in
            let message = call[0].isNullish ? "" : try machine.text(of: call[0], at: call.span)
            return try machine.object(.error(PropertyMap([("name", .string(name)), ("message", .string(message))])))
        }, [])
}

let setNamespace = MemberTable(
    "Set", "Sets of values",
    constructor: Method(
        "Set", [.any("values").optional], .computes, "A set of values.", example: "new Set([1, 2]).size"
    ) { machine, call in
        let values = call[0].isNullish ? [] : try machine.elements(of: call[0], at: call.span)
        try machine.countKeys(values, at: call.span)
        var set = MapEntries()
        for value in values { set.put(.undefined, at: value) }
        return try machine.object(.set(set))
    }, [])

extension Machine {
    fileprivate func receiverSet(_ call: Call) -> MapEntries {
        if case .object(let reference) = call.receiver, case .set(let set) = state.heap[reference] { return set }
        return MapEntries()
    }
}

let setTable = MemberTable(
    "set", "Sets of values",
    [
        Method("size", [], .computes, "The number of values.", isProperty: true) { machine, call in
            .int(machine.receiverSet(call).count)
        },
        Method("has", [.any("value")], .computes, "Whether it contains a value.") { machine, call in
            .bool(machine.receiverSet(call)[call[0]] != nil)
        },
        Method("add", [.any("value")], .computes, "Adds a value; returns the set.") { machine, call in
            _ = try machine.changeEntries(call) { $0.put(.undefined, at: call[0]) }
            return call.receiver
        },
        Method("delete", [.any("value")], .computes, "Removes a value; returns whether it was present.") {
            machine, call in
            .bool(try machine.changeEntries(call) { $0.remove(call[0]) } ?? false)
        },
        Method("clear", [], .computes, "Removes all values.") { machine, call in
            _ = try machine.changeEntries(call) { $0 = MapEntries() }
            return .undefined
        },
        Method("forEach", [.function("f")], .computes, "Calls a function for each value.") { machine, call in
            for value in machine.receiverSet(call).keys {
                try machine.step(at: call.span)
                _ = try machine.call(call[0], [value, value, call.receiver], at: call.span)
            }
            return .undefined
        },
        Method("values", [], .computes, "Its values as an array.") { machine, call in
            try machine.array(machine.receiverSet(call).keys)
        },
        Method("keys", [], .computes, "The same as values.") { machine, call in
            try machine.array(machine.receiverSet(call).keys)
        },
        Method("entries", [], .computes, "Each value as a pair with itself.") { machine, call in
            var pairs: [Value] = []
            for value in machine.receiverSet(call).keys { pairs.append(try machine.array([value, value])) }
            return try machine.array(pairs)
        },
    ])
