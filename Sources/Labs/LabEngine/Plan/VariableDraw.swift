package import LabFormat
package import SimKernel

/// Draws the values of a lab's variables from a learner's seed.
package enum VariableDraw {
    private static let maxRedraws = 64

    /// One value per declaration, in file order; equal seeds give equal values.
    ///
    /// `avoided` are the values of another draw. Each variable gets a different one, if it has any.
    package static func values(
        _ declarations: [VariableDeclaration], from generator: inout Generator, avoiding avoided: [DrawnVariable] = []
    ) throws(SessionError) -> [DrawnVariable] {
        var drawn: [DrawnVariable] = []
        for declaration in declarations {
            let other = declaration.not.flatMap { name in drawn.first { $0.name == name }?.value }
            let unwanted = avoided.first { $0.name == declaration.name }?.value
            var value = draw(declaration, other: other, from: &generator)
            for _ in 0..<maxRedraws where unwanted != nil && value == unwanted {
                value = draw(declaration, other: other, from: &generator)
            }
            guard let value else { throw .noValue(variable: declaration.name) }
            drawn.append(DrawnVariable(name: declaration.name, value: value))
        }
        return drawn
    }

    /// Draws uniformly; if that gives the other variable's value, takes the next value that differs.
    private static func draw(
        _ declaration: VariableDeclaration, other: String?, from generator: inout Generator
    ) -> String? {
        let count = declaration.valueCount
        guard count > 0 else { return nil }
        let first = Int64(generator.below(UInt64(count)))
        guard let other, declaration.value(at: first) == other else { return declaration.value(at: first) }
        let offset = count > 2 ? 1 + Int64(generator.below(UInt64(count - 1))) : 1
        for step in 0..<min(count, 1_000) {
            let (sum, overflow) = first.addingReportingOverflow(offset &+ step)
            let index = overflow ? step : sum % count
            if let value = declaration.value(at: index), value != other { return value }
        }
        return nil
    }
}

/// A variable and its value in this session.
package struct DrawnVariable: Sendable, Hashable {
    package var name: String
    package var value: String

    package init(name: String, value: String) {
        self.name = name
        self.value = value
    }
}
