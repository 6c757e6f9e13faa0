import BSON

extension ExpressionOperator {
    /// Operators that pick elements by their order, or compute over the numbers among them.
    static let arrayOrder: [ExpressionOperator] = [
        several("$firstN") { elements, count, _ in Array(elements.prefix(count)) },
        several("$lastN") { elements, count, _ in Array(elements.suffix(count)) },
        several("$minN") { elements, count, collation in
            Array(StableSort.sorted(elements.filter { !$0.isNullish }, by: collation.compare).prefix(count))
        },
        several("$maxN") { elements, count, collation in
            Array(StableSort.sorted(elements.filter { !$0.isNullish }) { collation.compare($1, $0) }.prefix(count))
        },
        accumulating("$sum", .sum), accumulating("$avg", .average), accumulating("$min", .minimum),
        accumulating("$max", .maximum), accumulating("$stdDevPop", .deviation(isSample: false)),
        accumulating("$stdDevSamp", .deviation(isSample: true)),
    ]

    /// An accumulator over the operands, or over the elements of a single operand.
    private static func accumulating(_ name: String, _ kind: AccumulatorKind) -> ExpressionOperator {
        .comparing(name, .positional(0...Int.max)) { (operands, collation) throws(CommandError) in
            var state = AccumulatorState(kind, collation)
            let values = operands.count == 1 ? operands[0]?.array?.map(Optional.some) ?? operands : operands
            for value in values { try state.add(value) }
            return state.result
        }
    }

    private static func several(
        _ name: String, _ pick: @escaping @Sendable ([BSONValue], Int, Collation) -> [BSONValue]
    ) -> ExpressionOperator {
        .comparing(name, .named(["input", "n"])) { (operands, collation) throws(CommandError) in
            guard let elements = operands[0]?.array else { throw .location(5_788_200, "Input must be an array") }
            guard let given = operands[1], given.isNumber else {
                throw .location(
                    5_787_902, "Value for 'n' must be of integral type, but found \(operands[1].valueText)")
            }
            guard let count = given.int64 else {
                throw .location(5_787_903, "Value for 'n' must be of integral type, but found \(given.valueText)")
            }
            guard count > 0 else { throw .location(5_787_908, "'n' must be greater than 0, found \(count)") }
            return .array(pick(elements, Int(clamping: count), collation))
        }
    }
}
