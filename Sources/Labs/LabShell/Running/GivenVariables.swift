import ShellSyntax

/// What a lab's `shell given` blocks and variables have declared. Learners can read it, but not change it, because that
/// could weaken a test.
struct GivenVariables: Sendable {
    var names: Set<String> = []
    /// The objects in their values.
    var objects: Set<Reference> = []
    /// For each name that a learner has declared again, a scope with the lab's variable.
    var shadowed: [String: Reference] = [:]

    var roots: [Reference] { Array(objects) + shadowed.values }
}

extension Shell {
    /// Keeps learners from changing these global variables and the objects in them.
    ///
    /// - Parameter learnersNames: The variables that stay writable, also where a protected one refers to their objects.
    package mutating func protect(_ names: Set<String>, except learnersNames: Set<String> = []) {
        guard case .scope(let scope) = state.heap[state.globals] else { return }
        func values(of names: Set<String>) -> [Value] {
            names.compactMap(scope.position).map { scope.bindings[$0].value }
        }
        state.given.names.formUnion(names)
        state.given.names.subtract(learnersNames)
        state.given.objects.formUnion(state.objects(in: values(of: names), followsFunctions: true))
        state.given.objects.subtract(state.objects(in: values(of: learnersNames), followsFunctions: false))
    }
}

extension ShellState {
    /// Protects a field that is converted only now, if its document is protected.
    mutating func inheritProtection(_ field: Value, from document: Reference) {
        guard given.objects.contains(document) else { return }
        given.objects.formUnion(objects(in: [field], followsFunctions: false))
    }

    /// - Parameter followsFunctions: Whether to include the local variables that functions have captured.
    fileprivate func objects(in values: [Value], followsFunctions: Bool) -> Set<Reference> {
        var found: Set<Reference> = []
        var pending = values.compactMap(\.reference)
        while let reference = pending.popLast() {
            if case .function = heap[reference], !followsFunctions { continue }
            guard reference != globals, found.insert(reference).inserted else { continue }
            heap[reference].forEachReference { pending.append($0) }
        }
        return found
    }
}

extension Machine {
    /// Throws if a learner's code is about to change a protected object, unless the lab has passed it to that code.
    mutating func checkChange(of object: Value, at span: SourceSpan) throws(Interruption) {
        guard !runsLabCode, let reference = object.reference, state.given.objects.contains(reference) else { return }
        let passed = state.objects(in: passedByLab, followsFunctions: false)
        try step(passed.count / 8, at: span)
        guard passed.contains(reference) else {
            throw .error(
                ShellError(
                    "TypeError", "The lab's given data is read-only.", at: span,
                    remedy: "Change a copy, such as [...array] or { ...object }."))
        }
        state.given.objects.subtract(passed)
    }

    /// Throws if a learner's code is about to assign to a protected global variable.
    func checkAssignment(to name: String, in holder: Reference, at span: SourceSpan) throws(Interruption) {
        guard isProtected(name, in: holder) else { return }
        throw .error(
            ShellError(
                "TypeError", "\(name) is given by the lab, and is read-only.", at: span,
                remedy: "Declare a variable of your own with let."))
    }

    /// Declares a variable. If a learner reuses a protected name, the lab's code keeps its own variable.
    mutating func declare(_ name: String, _ value: Value, isConstant: Bool, in holder: Reference) {
        if isProtected(name, in: holder), case .scope(let globals) = state.heap[holder],
            let position = globals.position(of: name)
        {
            let scope = Scope(names: [name], bindings: [globals.bindings[position]])
            state.given.shadowed[name] = state.heap.allocate(.scope(scope))
        }
        if runsLabCode, holder == state.globals { state.given.shadowed[name] = nil }
        _ = state.heap.withScope(holder) { $0.declare(name, value, isConstant: isConstant) }
        noteDeclaration(of: name, value, in: holder)
    }

    private func isProtected(_ name: String, in holder: Reference) -> Bool {
        !runsLabCode && holder == state.globals && state.given.names.contains(name) && state.given.shadowed[name] == nil
    }
}
