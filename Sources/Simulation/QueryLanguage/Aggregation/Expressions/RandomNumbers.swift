import BSON
package import SimKernel

/// The numbers of `$rand` and `$sampleRate` in one command.
package final class RandomNumbers: @unchecked Sendable {
    // Only one thread at a time runs a command.
    private var generator: Generator

    package init(_ generator: Generator) { self.generator = generator }

    func next() -> Double { generator.unit() }
}

extension Expression {
    /// A random number in 0..<1, new with each evaluation. Its name cannot clash with a user variable, which cannot
    /// contain `$`.
    static let randomNumber = Expression.variable(ExpressionScope.randomNumber, path: nil)

    /// `{$rand: {}}`
    static func random(_ operand: BSONValue) throws(CommandError) -> Expression {
        guard let count = operand.document?.count ?? operand.array?.count else {
            throw .location(10065, "invalid parameter: expected an object ($rand)")
        }
        guard count == 0 else { throw .location(3_040_501, "$rand does not currently accept arguments") }
        return randomNumber
    }

    /// `{$sampleRate: 0.3}`
    static func sample(rate: BSONValue) throws(CommandError) -> Expression {
        guard rate.isNumber, let limit = rate.double else {
            throw .badValue("argument to $sampleRate must be a numeric type")
        }
        guard (0...1).contains(limit) else { throw .badValue("numeric argument to $sampleRate must be in [0, 1]") }
        let isBelow = ExpressionOperator("$lt", 2) { .bool(($0[0]?.double ?? 0) < limit) }
        return .call(isBelow, [randomNumber, .constant(rate)])
    }

    /// Whether two evaluations can differ.
    package var isRandom: Bool {
        if case .variable(ExpressionScope.randomNumber, _) = self { return true }
        return parts.contains(where: \.isRandom)
    }
}

extension MatchNode {
    /// Whether `$rand` or `$sampleRate` decides what matches.
    package var isRandom: Bool {
        switch self {
        case .all(let nodes), .any(let nodes), .none(let nodes): nodes.contains(where: \.isRandom)
        case .expression(let expression): expression.isRandom
        case .always, .never, .field, .schema: false
        }
    }
}
