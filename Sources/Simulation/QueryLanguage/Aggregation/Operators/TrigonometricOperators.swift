import BSON

extension ExpressionOperator {
    static let trigonometry: [ExpressionOperator] = [
        function("$sin", -.infinity, .infinity, isOpen: true, DecimalFunctions.sine),
        function("$cos", -.infinity, .infinity, isOpen: true, DecimalFunctions.cosine),
        function("$tan", -.infinity, .infinity, isOpen: true) {
            DecimalArithmetic.divide(DecimalFunctions.sine($0), DecimalFunctions.cosine($0))
        },
        function("$asin", -1, 1, DecimalFunctions.arcSine), function("$acos", -1, 1, DecimalFunctions.arcCosine),
        function("$atan", -.infinity, .infinity) { DecimalFunctions.arcTangent($0) },
        function("$sinh", -.infinity, .infinity, DecimalFunctions.hyperbolicSine),
        function("$cosh", -.infinity, .infinity, DecimalFunctions.hyperbolicCosine),
        function("$tanh", -.infinity, .infinity, DecimalFunctions.hyperbolicTangent),
        function("$asinh", -.infinity, .infinity, DecimalFunctions.inverseHyperbolicSine),
        function("$acosh", 1, .infinity, DecimalFunctions.inverseHyperbolicCosine),
        function("$atanh", -1, 1, DecimalFunctions.inverseHyperbolicTangent),
        function("$degreesToRadians", -.infinity, .infinity) {
            DecimalArithmetic.divide(DecimalArithmetic.multiply($0, DecimalFunctions.pi), Decimal128(180))
        },
        function("$radiansToDegrees", -.infinity, .infinity) {
            DecimalArithmetic.divide(DecimalArithmetic.multiply($0, Decimal128(180)), DecimalFunctions.pi)
        },
        ExpressionOperator("$atan2", 2) { operands throws(CommandError) in
            guard let y = operands[0], let x = operands[1], !y.isNullish, !x.isNullish else { return .null }
            guard y.isNumber else { throw .location(51044, "$atan2 only supports numeric types, not \(y.typeName)") }
            guard x.isNumber else { throw .location(51045, "$atan2 only supports numeric types, not \(x.typeName)") }
            return NumberArithmetic.mapping(y, x, DecimalFunctions.arcTangent)
        },
    ]

    private static func function(
        _ name: String, _ least: Double, _ greatest: Double, isOpen: Bool = false,
        _ body: @escaping @Sendable (Decimal128) -> Decimal128
    ) -> ExpressionOperator {
        ExpressionOperator(name, 1) { operands throws(CommandError) in
            try numeric(name, operands[0]) { value throws(CommandError) in
                let number = value.double ?? .nan
                guard number.isNaN || (least...greatest).contains(number) && !(isOpen && number.isInfinite) else {
                    let bounds = [least, greatest].map { BSONValue.double($0).valueText }.joined(separator: ",")
                    throw .location(
                        50989,
                        "cannot apply \(name) to \(value.valueText), value must be in \(isOpen ? "(\(bounds))" : "[\(bounds)]")"
                    )
                }
                return number.isNaN ? value : NumberArithmetic.mapping(value, body)
            }
        }
    }
}
