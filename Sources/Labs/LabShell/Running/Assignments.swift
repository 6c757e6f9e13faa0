import ShellSyntax

extension Machine {
    /// The target of an assignment, with objects and keys evaluated once.
    private enum Place {
        case name(String, SourceSpan)
        case member(Value, String, SourceSpan)
    }

    mutating func assign(
        _ op: AssignmentOperator, _ target: AssignmentTarget, _ expression: Expression
    ) throws(Interruption) -> Value {
        if case .pattern(let pattern) = target {
            let value = try evaluate(expression)
            try destructure(pattern, value) { (machine, name, span, value) throws(Interruption) in
                try machine.assign(name, value, at: span)
            }
            return value
        }
        let place = try place(of: target)
        switch op {
        case .plain:
            if case .name(let name, _) = place, let value = try append(expression, to: name, place) { return value }
            let value = try evaluate(expression)
            try put(value, into: place)
            return value
        case .binary(let binary):
            var old = try value(at: place)
            let operand = try evaluate(expression)
            if binary == .add, isString(old) {
                let end = try text(of: try primitive(operand, preferNumber: false), at: expression.span)
                return try append(end, to: &old, place, at: expression.span)
            }
            let value = try self.binary(binary, old, operand, nil, expression)
            try put(value, into: place)
            return value
        case .logical(let logical):
            let old = try value(at: place)
            let assigns =
                switch logical {
                case .and: isTruthy(old)
                case .or: !isTruthy(old)
                case .coalesce: old.isNullish
                }
            guard assigns else { return old }
            let value = try evaluate(expression)
            try put(value, into: place)
            return value
        }
    }

    /// Appends to the string stored in `place`. The place is cleared meanwhile, because a second reference would cause
    /// the whole string to be copied.
    private mutating func append(
        _ end: String, to old: inout Value, _ place: Place, at span: SourceSpan
    ) throws(Interruption) -> Value {
        try checkLength(old.textBytes + end.utf8.count, at: span)
        try put(.undefined, into: place)
        state.heap.release(old)
        let (bytes, address) = (old.textBytes, old.textAddress)
        let sharedBytes = state.heap.unsharedStrings.remove(bytes) ? 0 : bytes
        old.append(end)
        if old.textAddress != address { state.heap.noteCopy(bytes) }
        try put(old, into: place)
        state.heap.unsharedStrings.insert(old.textBytes)
        if sharedBytes > UnsharedStrings.minBytes { try step(sharedBytes / 4_096, at: span) }
        return old
    }

    /// Evaluates `s + a + b` for the assignment `s = s + a + b` if `s` is a string; nil for any other expression.
    private mutating func append(
        _ expression: Expression, to name: String, _ place: Place
    ) throws(Interruption) -> Value? {
        var operands: [Expression] = []
        var first = expression
        while case .binary(.add, let left, let right) = first.kind {
            operands.append(right)
            first = left
        }
        guard !operands.isEmpty, case .identifier(name) = first.kind, find(name) != nil else { return nil }
        var old = try valueOf(name, at: first.span)
        guard isString(old) else { return nil }
        try step(operands.count + 1, at: expression.span)
        var end = ""
        for operand in operands.reversed() {
            end += try text(of: try primitive(try evaluate(operand), preferNumber: false), at: operand.span)
            try checkLength(end.utf8.count, at: expression.span)
        }
        return try append(end, to: &old, place, at: expression.span)
    }

    mutating func update(
        _ increment: Bool, _ prefix: Bool, _ target: AssignmentTarget
    ) throws(Interruption) -> Value {
        let place = try place(of: target)
        let old = try number(of: try value(at: place))
        let new = increment ? old + 1 : old - 1
        try put(.number(new), into: place)
        return .number(prefix ? new : old)
    }

    private mutating func place(of target: AssignmentTarget) throws(Interruption) -> Place {
        switch target {
        case .name(let name, let span): return .name(name, span)
        case .pattern: return .name("", SourceSpan(start: 0, end: 0))
        case .member(let expression):
            switch expression.kind {
            case .member(let object, let name, let span, _): return .member(try evaluate(object), name, span)
            case .index(let object, let key, _):
                let base = try evaluate(object)
                return .member(base, try name(of: try evaluate(key), at: key.span), key.span)
            default: return .name("", expression.span)
            }
        }
    }

    private mutating func value(at place: Place) throws(Interruption) -> Value {
        switch place {
        case .name(let name, let span): try valueOf(name, at: span)
        case .member(let base, let key, let span): try member(base, key, at: span)
        }
    }

    private mutating func put(_ value: Value, into place: Place) throws(Interruption) {
        switch place {
        case .name(let name, let span): try assign(name, value, at: span)
        case .member(let base, let key, let span): try setMember(base, key, value, at: span)
        }
    }

    mutating func setMember(
        _ base: Value, _ key: String, _ value: Value, at span: SourceSpan
    ) throws(Interruption) {
        guard case .object(let reference) = base else {
            if base.isNullish { throw .error(noMember(of: base, key, at: span)) }
            return
        }
        try checkChange(of: base, at: span)
        expand(reference)
        state.heap.hold(value)
        if key.utf8.count > 64 { state.heap.hold(.string(key)) }
        // Not a `switch`: its subject would be a second reference, and the write would copy everything.
        if isArray(base) {
            try setElement(reference, key, value, at: span)
        } else if state.heap.withFields(reference, { $0[key] = value }) == nil {
            throw .error(
                ShellError(
                    "TypeError", "\(key) can't be set on \(describe(base)).", at: span,
                    remedy: "Use a plain object."))
        }
        try checkMemory(at: span)
    }

    private mutating func setElement(
        _ reference: Reference, _ key: String, _ value: Value, at span: SourceSpan
    ) throws(Interruption) {
        let wanted: Int
        if key == "length" {
            let number = try number(of: value)
            guard let length = Int(exactly: number), length >= 0 else {
                throw .error(ShellError("RangeError", "Invalid array length.", at: span))
            }
            wanted = length
        } else {
            guard let index = PropertyMap.arrayIndex(key) else {
                throw .error(
                    ShellError("TypeError", "An array has no field \(key).", at: span, remedy: "Use an object."))
            }
            wanted = index + 1
        }
        try checkCount(wanted, at: span)
        if case .array(let values) = state.heap[reference] { try step(max(0, wanted - values.count) / 64, at: span) }
        _ = state.heap.withArray(reference) { values in
            if values.count < wanted {
                values.append(contentsOf: repeatElement(.undefined, count: wanted - values.count))
            } else if key == "length" {
                values.removeLast(values.count - wanted)
            }
            if key != "length" { values[wanted - 1] = value }
        }
    }
}
