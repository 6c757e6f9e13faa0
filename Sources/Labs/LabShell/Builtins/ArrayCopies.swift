import Signatures

/// Array methods that return a modified copy, plus the rarely used `copyWithin` and `values`.
let arrayCopies: [Method] = [
    Method("with", [.number("index"), .any("value")], .computes, "A copy with one element replaced.") { machine, call in
        var values = machine.receiverArray(call)
        let index = try machine.number(of: call[0]).rounded(.towardZero)
        let place = index < 0 ? index + Double(values.count) : index
        guard place >= 0, place < Double(values.count) else {
            throw Interruption.error(
                ShellError("RangeError", "Invalid index : \(NumberText.text(index))", at: call.span))
        }
        values[Int(place)] = call[1]
        return try machine.array(values)
    },
    Method(
        "toSpliced", [.any("start"), .any("count").optional, .rest("values")], .computes,
        "A copy with elements removed and others inserted."
    ) { machine, call in
        var values = machine.receiverArray(call)
        let start = try machine.position(call[0], count: values.count, otherwise: 0)
        let wanted = call.count < 2 ? Double(values.count) : try machine.number(of: call[1])
        let removed = max(0, min(wanted.isNaN ? 0 : wanted, Double(values.count - start)))
        values.replaceSubrange(start..<start + Int(removed), with: call.arguments.dropFirst(2))
        return try machine.array(values)
    },
    Method(
        "copyWithin", [.any("target"), .any("start"), .any("end").optional], .computes,
        "Copies a part of the array to another position in it."
    ) { machine, call in
        let values = machine.receiverArray(call)
        let target = try machine.position(call[0], count: values.count, otherwise: 0)
        let start = try machine.position(call[1], count: values.count, otherwise: 0)
        let end = try machine.position(call[2], count: values.count, otherwise: values.count)
        let count = max(0, min(end - start, values.count - target))
        try machine.checkChange(of: call.receiver, at: call.span)
        if let array = call.receiver.reference {
            _ = machine.state.heap.withArray(array) {
                $0.replaceSubrange(target..<target + count, with: values[start..<start + count])
            }
        }
        return call.receiver
    },
    Method("values", [], .computes, "The elements.") { machine, call in
        try machine.array(machine.receiverArray(call))
    },
]
