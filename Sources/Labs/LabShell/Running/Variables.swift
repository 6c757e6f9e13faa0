import ShellSyntax
import Wording

extension Machine {
    var functionScope: Reference {
        var current = scope
        while case .scope(let inner) = state.heap[current], !inner.isFunction, let parent = inner.parent {
            current = parent
        }
        return current
    }

    /// The scope that declares a variable, and its position there.
    func find(_ name: String) -> (scope: Reference, position: Int)? {
        var current: Reference? = scope
        while let reference = current, case .scope(let inner) = state.heap[reference] {
            if let position = inner.position(of: name) {
                if runsLabCode, reference == state.globals, let own = state.given.shadowed[name] { return (own, 0) }
                return (reference, position)
            }
            current = inner.parent
        }
        return nil
    }

    mutating func valueOf(_ name: String, at span: SourceSpan) throws(Interruption) -> Value {
        let place = find(name)
        if runsLabCode, place?.scope ?? state.globals == state.globals, let own = try labsOwn(name) { return own }
        if let (reference, position) = place, case .scope(let inner) = state.heap[reference] {
            return inner.bindings[position].value
        }
        if let value = try builtin(name) { return value }
        if let result = testResult(named: name) { return result }
        if name == "process", let value = try processObject() { return value }
        throw .error(undeclared(name, at: span))
    }

    /// What a global name means in the lab's own code, whatever a learner has declared under that name.
    private mutating func labsOwn(_ name: String) throws(Interruption) -> Value? {
        if let secret = state.secrets[name] { return .string(secret) }
        guard state.client.scenario != nil || isInExerciseTest && !state.given.names.isEmpty else { return nil }
        // A shown line calls the learner's version of a function, as if they had typed it.
        if let function = state.labFunctions[name], functionScope != state.globals { return .object(function) }
        if state.labNames.contains(name) || state.given.names.contains(name) { return nil }
        // The test's text can name a learner's function that hides a built-in one.
        if let test = state.client.test, test.learnersNames.contains(name),
            functionScope == state.globals || state.client.scenario == nil
        {
            return nil
        }
        return Tables.isBuiltin(name) ? try builtin(name) : testResult(named: name)
    }

    mutating func noteDeclaration(of name: String, _ value: Value, in holder: Reference) {
        guard runsLabCode, holder == state.globals, state.client.scenario != nil else { return }
        state.labNames.insert(name)
        state.labFunctions[name] = nil
        if case .object(let reference) = value, case .function(let closure) = state.heap[reference], closure.isLabCode {
            state.labFunctions[name] = reference
        }
    }

    func undeclared(_ name: String, at span: SourceSpan) -> ShellError {
        if let missing = UnavailableNames.global(name, at: span) {
            return ShellError("ReferenceError", missing.message, at: span, remedy: missing.remedy)
        }
        var known = Tables.globalNames
        var current: Reference? = scope
        while let reference = current, case .scope(let inner) = state.heap[reference] {
            known += inner.names
            current = inner.parent
        }
        let remedy =
            name == state.client.database
            ? "It is a database, so put its name in quotes: \"\(name)\", or \"\(name).COLLECTION\"."
            : nearest(name, in: known).map { "Did you mean \($0)?" }
        return ShellError(
            "ReferenceError", "\(name) is not defined.", at: span, remedy: remedy ?? "",
            cause: .undefinedName(name))
    }

    mutating func assign(_ name: String, _ value: Value, at span: SourceSpan) throws(Interruption) {
        state.heap.hold(value)
        try checkMemory(at: span)
        guard let (reference, position) = find(name) else {
            if name == "db", connectDatabase(to: value) { return }
            if Tables.isBuiltin(name), !Tables.assignableNames.contains(name) {
                throw .error(
                    ShellError("TypeError", "\(name) is a built-in name.", at: span, remedy: "Use another name."))
            }
            _ = state.heap.withScope(state.globals) { $0.declare(name, value, isConstant: false) }
            if Tables.isBuiltin(name) { noteDeclaration(of: name, value, in: state.globals) }
            return
        }
        try checkAssignment(to: name, in: reference, at: span)
        let isConstant = state.heap.withScope(reference) { (inner) -> Bool in
            if inner.bindings[position].isConstant { return true }
            inner.bindings[position].value = value
            return false
        }
        if isConstant == true {
            throw .error(
                ShellError(
                    "TypeError", "Assignment to constant variable \(name).", at: span, remedy: "Declare it with let."))
        }
    }

    /// Declares what a pattern names, or assigns to it if `kind` is nil.
    mutating func bind(_ pattern: Pattern, to value: Value, as kind: DeclarationKind?) throws(Interruption) {
        try destructure(pattern, value) { (machine, name, span, value) throws(Interruption) in
            guard let kind else { return try machine.assign(name, value, at: span) }
            machine.state.heap.hold(value)
            let holder = kind == .var ? machine.functionScope : machine.scope
            machine.declare(name, value, isConstant: kind == .const, in: holder)
        }
    }

    /// Matches a value against a pattern and passes each name and its part to `give`.
    mutating func destructure(
        _ pattern: Pattern, _ value: Value,
        _ give: (inout Machine, String, SourceSpan, Value) throws(Interruption) -> Void
    ) throws(Interruption) {
        switch pattern {
        case .name(let name, let span): try give(&self, name, span, value)
        case .hole: break
        case .array(let patterns, let rest):
            let values = try elements(of: value, at: nil)
            for (index, element) in patterns.enumerated() {
                try destructure(element, index < values.count ? values[index] : .undefined, give)
            }
            if let rest { try destructure(rest, try array(Array(values.dropFirst(patterns.count))), give) }
        case .object(let properties, let rest):
            if value.isNullish {
                throw .error(ShellError("TypeError", "Cannot destructure \(describe(value)), it has no fields."))
            }
            var taken: Set<String> = []
            for property in properties {
                let key = try name(of: property.key)
                taken.insert(key)
                let field = try member(value, key, at: nil)
                if fieldTracker != nil { trackRead(of: key, in: value, giving: field) }
                try destructure(property.element, field, give)
            }
            if let rest {
                var others = PropertyMap()
                for key in try ownKeys(of: value, at: nil) where !taken.contains(key) {
                    others[key] = try member(value, key, at: nil)
                }
                try give(&self, rest, SourceSpan(start: 0, end: 0), try object(.document(others)))
            }
        }
    }

    private mutating func destructure(
        _ element: PatternElement, _ value: Value,
        _ give: (inout Machine, String, SourceSpan, Value) throws(Interruption) -> Void
    ) throws(Interruption) {
        var value = value
        if case .undefined = value, let other = element.defaultValue { value = try evaluate(other) }
        try destructure(element.pattern, value, give)
    }

    mutating func name(of key: PropertyKey) throws(Interruption) -> String {
        switch key {
        case .name(let name): return name
        case .computed(let expression): return try name(of: try evaluate(expression), at: expression.span)
        }
    }
}
