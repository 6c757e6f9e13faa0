import ShellSyntax
import Signatures

let mapNamespace = MemberTable(
    "Map", "Maps with keys of any type",
    constructor: Method(
        "Map", [.any("entries").optional], .computes, "A map of keys to values.",
        example: "new Map([[\"a\", 1]]).get(\"a\")"
    ) { machine, call in
        var map = MapEntries()
        if !call[0].isNullish {
            let entries = try machine.elements(of: call[0], at: call.span)
            try machine.countKeys(entries, at: call.span)
            for entry in entries {
                guard case .object(let reference) = entry, case .array(let pair) = machine.state.heap[reference] else {
                    throw Interruption.error(
                        ShellError(
                            "TypeError", "Iterator value \(machine.describe(entry)) is not an entry object",
                            at: call.span, remedy: "Pass [key, value] pairs."))
                }
                try machine.step((pair.first?.textBytes ?? 0) / 1_024, at: call.span)
                map.put(pair.count > 1 ? pair[1] : .undefined, at: pair.first ?? .undefined)
            }
        }
        return try machine.object(.map(map))
    }, [])

extension Machine {
    fileprivate func receiverMap(_ call: Call) -> MapEntries {
        if case .object(let reference) = call.receiver, case .map(let map) = state.heap[reference] { return map }
        return MapEntries()
    }

    /// Changes a map or a set in place.
    mutating func changeEntries<T>(_ call: Call, _ body: (inout MapEntries) -> T) throws(Interruption) -> T? {
        try checkChange(of: call.receiver, at: call.span)
        for argument in call.arguments { state.heap.hold(argument) }
        let result = call.receiver.reference.flatMap { state.heap.withEntries($0, body) }
        try checkMemory(at: call.span)
        return result
    }

    /// Charges the steps for looking up each value as a key.
    mutating func countKeys(_ values: [Value], at span: SourceSpan) throws(Interruption) {
        try step(values.count / 8 + values.reduce(0) { $0 + $1.textBytes } / 1_024, at: span)
    }

    /// [key, value] for each entry.
    mutating func entries(of map: MapEntries) throws(Interruption) -> [Value] {
        var entries: [Value] = []
        for (key, value) in zip(map.keys, map.values) { entries.append(try array([key, value])) }
        return entries
    }
}

let mapTable = MemberTable(
    "map", "Maps with keys of any type",
    [
        Method("size", [], .computes, "The number of entries.", isProperty: true) { machine, call in
            .int(machine.receiverMap(call).count)
        },
        Method("get", [.any("key")], .computes, "The value of a key, or undefined.") { machine, call in
            machine.receiverMap(call)[call[0]] ?? .undefined
        },
        Method("has", [.any("key")], .computes, "Whether it has a key.") { machine, call in
            .bool(machine.receiverMap(call)[call[0]] != nil)
        },
        Method("set", [.any("key"), .any("value")], .computes, "Sets the value of a key; returns the map.") {
            machine, call in
            _ = try machine.changeEntries(call) { $0.put(call[1], at: call[0]) }
            return call.receiver
        },
        Method("delete", [.any("key")], .computes, "Removes a key; returns whether it was present.") { machine, call in
            .bool(try machine.changeEntries(call) { $0.remove(call[0]) } ?? false)
        },
        Method("clear", [], .computes, "Removes all entries.") { machine, call in
            _ = try machine.changeEntries(call) { $0 = MapEntries() }
            return .undefined
        },
        Method("forEach", [.function("f")], .computes, "Calls a function with each value and its key.") {
            machine, call in
            let map = machine.receiverMap(call)
            for (key, value) in zip(map.keys, map.values) {
                try machine.step(at: call.span)
                _ = try machine.call(call[0], [value, key, call.receiver], at: call.span)
            }
            return .undefined
        },
        Method("keys", [], .computes, "Its keys as an array.") { machine, call in
            try machine.array(machine.receiverMap(call).keys)
        },
        Method("values", [], .computes, "Its values as an array.") { machine, call in
            try machine.array(machine.receiverMap(call).values)
        },
        Method("entries", [], .computes, "Its [key, value] pairs as an array.") { machine, call in
            try machine.array(try machine.entries(of: machine.receiverMap(call)))
        },
    ])
