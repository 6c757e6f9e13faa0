import BSON

/// A field of `$group`: its name, the accumulated expression and the accumulator.
package struct Accumulator: Sendable {
    let name: String
    package let kind: AccumulatorKind
    package let input: Expression
    /// How many values `$topN` and similar accumulators keep. It may depend on the group's key.
    let count: Expression?

    /// Parses `name: {$op: operand}`.
    init(name: String, _ specification: BSONValue, variables: [String]) throws(CommandError) {
        guard !FieldNames.hasDot(name) else {
            throw .location(40235, "The field name '\(name)' cannot contain '.'")
        }
        guard !FieldNames.startsWithDollar(name) else {
            throw .location(40236, "The field name '\(name)' cannot be an operator name")
        }
        guard let document = specification.document, let (function, operand) = document.first else {
            throw .location(40234, "The field '\(name)' must be an accumulator object")
        }
        guard document.count == 1 else {
            throw .location(
                40238, "The field '\(name)' must specify one accumulator: \(name): \(document.serverText)")
        }
        guard FieldNames.startsWithDollar(function) else {
            throw .location(40234, "The field '\(name)' must be an accumulator object")
        }
        self.name = name
        (kind, input) = try Self.parse(function, operand, variables)
        count = try Self.count(function, operand, variables)
    }

    /// The state for a new group.
    ///
    /// - Throws: 7548607 if the number of values is not a positive whole number.
    func begin(_ id: BSONValue, _ constants: ExpressionConstants) throws(CommandError) -> AccumulatorState {
        guard let count else { return AccumulatorState(kind, constants.collation) }
        guard let number = try count.evaluate(id.document ?? [:], constants)?.int64, number > 0 else {
            throw .location(7_548_607, Self.wrongCount)
        }
        return AccumulatorState(
            kind, constants.collation, keeping: Int(clamping: min(number, Int64(AccumulatorState.valueLimit))))
    }

    private static let wrongCount = "parameter 'n' must be coercible to a positive 64-bit integer"

    private static func parse(
        _ function: String, _ operand: BSONValue, _ variables: [String]
    ) throws(CommandError) -> (AccumulatorKind, Expression) {
        if let kind = simple(function) {
            guard operand.array == nil else {
                throw .location(40237, "The \(function) accumulator is a unary operator")
            }
            return (kind, try Expression(parsing: operand, variables: variables))
        }
        switch function {
        case "$count":
            guard operand.document?.isEmpty == true else {
                throw QueryRejection.argumentOfCount.error
            }
            return (.count, .constant(nil))
        case "$firstN", "$lastN", "$minN", "$maxN":
            let document = try ArgumentErrors.of(function).check(operand, of: function, allowed: ["input", "n"])
            let kind: AccumulatorKind =
                switch function {
                case "$firstN": .firstN
                case "$lastN": .lastN
                case "$minN": .minN
                default: .maxN
                }
            return (kind, try Expression(parsing: document["input"] ?? .null, variables: variables))
        case "$median", "$percentile":
            let percentile = try Percentile(function, operand)
            let input = try Expression(parsing: operand.document?["input"] ?? .null, variables: variables)
            return (.percentile(percentile), input)
        case "$top", "$bottom", "$topN", "$bottomN": return try ranked(function, operand, variables)
        case "$accumulator": throw .unavailable(function)
        default: throw .location(15952, "unknown group operator '\(function)'")
        }
    }

    private static func simple(_ function: String) -> AccumulatorKind? {
        switch function {
        case "$sum": .sum
        case "$avg": .average
        case "$min": .minimum
        case "$max": .maximum
        case "$first": .first
        case "$last": .last
        case "$push": .push
        case "$addToSet": .addToSet
        case "$stdDevPop": .deviation(isSample: false)
        case "$stdDevSamp": .deviation(isSample: true)
        case "$mergeObjects": .mergeObjects
        default: nil
        }
    }

    private static func ranked(
        _ function: String, _ operand: BSONValue, _ variables: [String]
    ) throws(CommandError) -> (AccumulatorKind, Expression) {
        guard let document = operand.document else {
            throw .location(
                5_788_001, "specification must be an object; found \(function): \(operand.serverText)")
        }
        let isSingle = function == "$top" || function == "$bottom"
        for key in document.keys where key != "sortBy" && key != "output" && (isSingle || key != "n") {
            throw .location(5_788_002, "Unknown argument to \(function) '\(key)'")
        }
        guard isSingle || document["n"] != nil else { throw .location(5_788_003, "Missing value for 'n'") }
        guard let output = document["output"] else { throw .location(5_788_004, "Missing value for 'output'") }
        guard let order = document["sortBy"] else { throw .location(5_788_005, "Missing value for 'sortBy'") }
        guard let order = order.document else {
            throw .location(10065, "invalid parameter: expected an object (sortBy)")
        }
        let kind = AccumulatorKind.ranked(
            try SortPattern(order), isBottom: function.hasPrefix("$bottom"), isSingle: isSingle)
        return (kind, try Expression(parsing: output, variables: variables))
    }

    /// - Throws: 7548606 for a constant that is not a positive whole number.
    private static func count(
        _ function: String, _ operand: BSONValue, _ variables: [String]
    ) throws(CommandError) -> Expression? {
        guard function.hasSuffix("N"), let value = operand.document?["n"] else { return nil }
        let count = try Expression(parsing: value, variables: variables)
        if let constant = count.constantValue, (constant.int64 ?? 0) <= 0 { throw .location(7_548_606, wrongCount) }
        return count
    }
}

/// How an accumulator combines values.
package enum AccumulatorKind: Sendable {
    case sum
    case average
    case minimum
    case maximum
    case first
    case last
    case push
    case addToSet
    case count
    case deviation(isSample: Bool)
    case mergeObjects
    case percentile(Percentile)
    case firstN
    case lastN
    case minN
    case maxN
    /// `$top`, `$topN`, `$bottom`, `$bottomN`. The result is an array unless `isSingle` is true.
    case ranked(SortPattern, isBottom: Bool, isSingle: Bool)
}
