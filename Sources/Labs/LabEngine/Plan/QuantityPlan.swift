import LabFormat
import ShellSyntax

/// The `quantity` of a check, parsed and with its variables replaced.
struct QuantityPlan: Sendable {
    /// The value and the limit.
    let expressions: [Expression]
    private let label: String
    private let block: QuantityBlock

    init(_ block: QuantityBlock, words: Substitution) throws(SyntaxDiagnostic) {
        expressions = [
            try Parser.expression(words.shell(block.value.text)).get(),
            try Parser.expression(words.shell(block.limit.text)).get(),
        ]
        label = words.text(block.label)
        self.block = block
    }

    /// Takes the results of `expressions`; nil if the limit has no value.
    func quantity(from numbers: [Double?]) -> Quantity? {
        guard numbers.count == expressions.count, let limit = numbers[1] else { return nil }
        return Quantity(
            value: numbers[0], unit: block.unit, label: label, limit: limit, isMinimum: block.isMinimum,
            measure: block.measure)
    }
}
