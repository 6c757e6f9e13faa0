import ShellSyntax

extension Machine {
    /// Runs the statements from the case that equals the value, or from `default`, up to a `break`.
    mutating func runSwitch(_ expression: Expression, _ cases: [SwitchCase]) throws(Interruption) -> Completion {
        let value = try evaluate(expression)
        return try deeper(expression.span) { (machine) throws(Interruption) in
            try machine.inNewScope { (machine) throws(Interruption) in
                guard let first = try machine.firstCase(of: value, cases) else { return .normal }
                for part in cases[first...] {
                    let completion = try machine.run(part.body)
                    switch completion {
                    case .normal: continue
                    case .breaks: return .normal
                    case .continues, .returns: return completion
                    }
                }
                return .normal
            }
        }
    }

    private mutating func firstCase(of value: Value, _ cases: [SwitchCase]) throws(Interruption) -> Int? {
        for (index, part) in cases.enumerated() {
            try step(value.textBytes / 4_096)
            if let test = part.test, strictlyEqual(value, try evaluate(test)) { return index }
        }
        return cases.firstIndex { $0.test == nil }
    }
}
