import ShellSyntax
import Testing

struct PrecedenceTests {
    /// JavaScript's binary operators, from the lowest precedence to the highest.
    private static let levels = [
        "||", "&&", "|", "^", "&", "== != === !==", "< <= > >= in instanceof", "<< >> >>>", "+ -", "* / %", "**",
    ]

    @Test func groupsEveryPairOfOperators() throws {
        let operators = Self.levels.enumerated().flatMap { level, signs in
            signs.split(separator: " ").map { (sign: $0, level: level) }
        }
        for first in operators {
            for second in operators {
                let source = "a \(first.sign) b \(second.sign) c"
                let isRightFirst = second.level > first.level || second.sign == "**"
                let statement = try #require(try Parser.parse(source).get().statements.first)
                guard case .expression(let root) = statement.kind else {
                    Issue.record("\(source) is not an expression")
                    return
                }
                let right = try #require(rightOperand(of: root))
                #expect((rightOperand(of: right) != nil) == isRightFirst, "\(source)")
            }
        }
    }

    private func rightOperand(of expression: Expression) -> Expression? {
        switch expression.kind {
        case .binary(_, _, let right), .logical(_, _, let right): right
        default: nil
        }
    }
}
