import BSON

/// Operators that do not evaluate all their operands, that bind variables, or whose arguments the server reads while
/// parsing.
extension ExpressionParser {
    /// Nil for all other operators.
    mutating func special(_ name: String, _ operand: BSONValue) throws(CommandError) -> Expression? {
        switch name {
        case "$literal", "$const": return .constant(operand)
        case "$expr": return try parse(operand)
        case "$rand": return try .random(operand)
        case "$and": return .and(try parse(operand.array ?? [operand]))
        case "$or": return .or(try parse(operand.array ?? [operand]))
        case "$ifNull":
            let operands = try parse(operand.array ?? [operand])
            guard operands.count >= 2 else {
                throw .location(1_257_300, "$ifNull needs at least two arguments, had: \(operands.count)")
            }
            return .ifNull(operands)
        case "$cond": return try conditional(operand)
        case "$switch": return try firstTrue(operand)
        case "$let": return try letting(operand)
        case "$map": return try map(operand)
        case "$filter": return try filter(operand)
        case "$reduce": return try reduce(operand)
        case "$getField": return try gettingField(operand)
        case "$setField", "$unsetField": return try settingField(name, operand)
        case "$sortArray": return try sortingArray(operand)
        case "$zip": return try zipping(operand)
        case "$median", "$percentile":
            let percentile = try Percentile(name, operand)
            let function = ExpressionOperator(name, 1) { operands in
                let numbers = operands[0]?.array ?? operands.compactMap { $0 }
                return percentile.result(of: numbers.compactMap(\.double).filter { !$0.isNaN })
            }
            return .call(function, [try parse(operand.document?["input"] ?? .null)])
        case "$dateFromParts": return try dateFromParts(operand)
        case "$convert", "$dateToString", "$dateFromString": return try guarded(name, operand)
        default: return nil
        }
    }

    /// `{$getField: "a"}` reads from the current document.
    private mutating func gettingField(_ operand: BSONValue) throws(CommandError) -> Expression? {
        guard let function = ExpressionOperator.named("$getField") else { return nil }
        if let document = operand.document, !FieldNames.startsWithDollar(document.firstKey ?? "") {
            return .call(function, try named("$getField", ["field", "input"], [:], operand))
        }
        return .call(function, [try parse(operand), .variable("CURRENT", path: nil)])
    }

    private mutating func settingField(_ name: String, _ operand: BSONValue) throws(CommandError) -> Expression? {
        let names = name == "$setField" ? ["field", "input", "value"] : ["field", "input"]
        let operands = try named(name, names, [:], operand)
        switch operands[0] {
        case .constant(.string?): break
        case .constant(let value):
            throw .location(
                4_161_107, "$setField requires 'field' to evaluate to type String, but got \(value.typeName)")
        case .field(let path):
            throw .location(
                4_161_108,
                "'$CURRENT.\(path.text)' is a field path reference which is not allowed in this context. Did you mean {$literal: '$CURRENT.\(path.text)'}?"
            )
        default:
            throw .location(
                4_161_106, "\(name) requires 'field' to evaluate to a constant, but got a non-constant argument")
        }
        return ExpressionOperator.named(name).map { .call($0, operands) }
    }

    /// `sortBy` is read while parsing; it is not an expression.
    private mutating func sortingArray(_ operand: BSONValue) throws(CommandError) -> Expression {
        let document = try ArgumentErrors.of("$sortArray").check(
            operand, of: "$sortArray", allowed: ["input", "sortBy"])
        let order = try ElementOrder(sorting: document["sortBy"] ?? .null)
        let function = ExpressionOperator.comparing("$sortArray", .positional(1...1)) {
            (operands, collation) throws(CommandError) in
            guard let input = operands[0], !input.isNullish else { return .null }
            guard let elements = input.array else {
                throw .location(
                    2_942_504, "The input argument to $sortArray must be an array, but was of type: \(input.typeName)")
            }
            return .array(order.sorted(elements, collation))
        }
        return .call(function, [try parse(document["input"] ?? .null)])
    }

    private mutating func zipping(_ operand: BSONValue) throws(CommandError) -> Expression {
        let document = try ArgumentErrors.of("$zip").check(
            operand, of: "$zip", allowed: ["inputs", "useLongestLength", "defaults"])
        guard let inputs = document["inputs"]?.array else {
            throw .location(
                34461, "inputs must be an array of expressions, found \(document["inputs"].typeName)")
        }
        let isLongest = document["useLongestLength"] ?? false
        guard case .bool(let isLongest) = isLongest else {
            throw .location(34463, "useLongestLength must be a bool, found \(isLongest.typeName)")
        }
        let defaults = document["defaults"] ?? .array([])
        guard let defaults = defaults.array else {
            throw .location(34462, "defaults must be an array of expressions, found \(defaults.typeName)")
        }
        guard !inputs.isEmpty else { throw .location(34465, "$zip requires at least one input array") }
        guard defaults.isEmpty || isLongest else {
            throw .location(34466, "cannot specify defaults unless useLongestLength is true")
        }
        guard defaults.isEmpty || defaults.count == inputs.count else {
            throw .location(34467, "defaults and inputs must have the same length")
        }
        let function = ExpressionOperator("$zip", inputs.count + defaults.count) { operands throws(CommandError) in
            try ArrayTransposition.rows(
                of: operands.prefix(inputs.count), isLongest: isLongest, defaults: operands.dropFirst(inputs.count))
        }
        return .call(function, try parse(inputs + defaults))
    }

    /// Parts of a date, or of an ISO 8601 week date.
    private mutating func dateFromParts(_ operand: BSONValue) throws(CommandError) -> Expression? {
        let time = ["hour", "minute", "second", "millisecond", "timezone"]
        let natural = ["year", "month", "day"]
        let weekly = ["isoWeekYear", "isoWeek", "isoDayOfWeek"]
        let document = try ArgumentErrors.of("$dateFromParts").check(
            operand, of: "$dateFromParts", allowed: natural + weekly + time)
        let hasNatural = natural.contains { document[$0] != nil }
        let hasWeekly = weekly.contains { document[$0] != nil }
        guard document["year"] != nil || document["isoWeekYear"] != nil else {
            throw .location(40516, "$dateFromParts requires either 'year' or 'isoWeekYear' to be present")
        }
        guard !hasNatural || !hasWeekly else {
            throw document["year"] != nil
                ? .location(40489, "$dateFromParts does not allow mixing natural dates with ISO dates")
                : .location(40525, "$dateFromParts does not allow mixing ISO dates with natural dates")
        }
        let parts = hasWeekly ? weekly : natural
        var defaults: [String: BSONValue] = ["timezone": "UTC"]
        for name in parts { defaults[name] = 1 }
        for name in time.dropLast() { defaults[name] = 0 }
        let function = ExpressionOperator("$dateFromParts", parts.count + time.count) { operands throws(CommandError) in
            try DateOperand.date(fromParts: operands, named: parts + time, isWeekly: hasWeekly)
        }
        return .call(function, try named("$dateFromParts", parts + time, defaults, operand))
    }

    /// Operators with `onNull` and `onError`, which are evaluated only when needed.
    private mutating func guarded(_ name: String, _ operand: BSONValue) throws(CommandError) -> Expression? {
        guard let function = ExpressionOperator.named(name), case .named(let names, let defaults) = function.parameters
        else { return nil }
        let others = name == "$dateToString" ? ["onNull"] : ["onNull", "onError"]
        let operands = try named(name, names, defaults, operand, others: others)
        let document = operand.document ?? [:]
        let onNull = try document["onNull"].map { value throws(CommandError) in try parse(value) }
        let onError = try document["onError"].map { value throws(CommandError) in try parse(value) }
        return .guarded(function, operands, onNull: onNull, onError: onError)
    }
}

extension ExpressionParser {
    private mutating func conditional(_ operand: BSONValue) throws(CommandError) -> Expression {
        let parts =
            operand.document == nil
            ? try positional("$cond", 3...3, operand) : try named("$cond", ["if", "then", "else"], [:], operand)
        return .conditional(parts[0], then: parts[1], otherwise: parts[2])
    }

    private mutating func firstTrue(_ operand: BSONValue) throws(CommandError) -> Expression {
        guard let document = operand.document else {
            throw .location(40060, "$switch requires an object as an argument, found: \(operand.typeName)")
        }
        var branches: [(condition: Expression, value: Expression)] = []
        var otherwise: Expression?
        for (key, value) in document {
            switch key {
            case "default": otherwise = try parse(value)
            case "branches":
                guard let array = value.array else {
                    throw .location(40061, "$switch expected an array for 'branches', found: \(value.typeName)")
                }
                for value in array { branches.append(try branch(value)) }
            default: throw .location(40067, "$switch found an unknown argument: \(key)")
            }
        }
        guard !branches.isEmpty else { throw .location(40068, "$switch requires at least one branch") }
        return .firstTrue(branches: branches, otherwise: otherwise)
    }

    private mutating func branch(
        _ value: BSONValue
    ) throws(CommandError) -> (condition: Expression, value: Expression) {
        guard let branch = value.document else {
            throw .location(40062, "$switch expected each branch to be an object, found: \(value.typeName)")
        }
        if let other = branch.keys.first(where: { $0 != "case" && $0 != "then" }) {
            throw .location(40063, "$switch found an unknown argument to a branch: \(other)")
        }
        guard let condition = branch["case"] else {
            throw .location(40064, "$switch requires each branch have a 'case' expression")
        }
        guard let result = branch["then"] else {
            throw .location(40065, "$switch requires each branch have a 'then' expression.")
        }
        return (try parse(condition), try parse(result))
    }

    private mutating func letting(_ operand: BSONValue) throws(CommandError) -> Expression {
        let document = try ArgumentErrors.of("$let").check(operand, of: "$let", allowed: ["vars", "in"])
        guard let bindings = document["vars"]?.document else {
            throw .location(10065, "invalid parameter: expected an object (vars)")
        }
        var variables: [(name: String, value: Expression)] = []
        for (name, value) in bindings {
            try VariableName.check(name)
            variables.append((name, try parse(value)))
        }
        let body = document["in"] ?? .null
        return .binding(
            variables,
            body: try binding(variables.map(\.name)) { (parser) throws(CommandError) in try parser.parse(body) })
    }

    /// `input`, the variable's name, and the expression that can use it.
    private mutating func overArray(
        _ name: String, _ operand: BSONValue, allowed: [String], body: String
    ) throws(CommandError) -> (input: Expression, variable: String, body: Expression) {
        let document = try ArgumentErrors.of(name).check(operand, of: name, allowed: allowed)
        let variable = document["as"].map { $0.string ?? "" } ?? "this"
        try VariableName.check(variable)
        let inner = document[body] ?? .null
        let parsed = try binding([variable]) { (parser) throws(CommandError) in try parser.parse(inner) }
        return (try parse(document["input"] ?? .null), variable, parsed)
    }

    private mutating func map(_ operand: BSONValue) throws(CommandError) -> Expression {
        let parts = try overArray("$map", operand, allowed: ["input", "as", "in"], body: "in")
        return .map(parts.input, name: parts.variable, body: parts.body)
    }

    private mutating func filter(_ operand: BSONValue) throws(CommandError) -> Expression {
        let parts = try overArray("$filter", operand, allowed: ["input", "as", "cond", "limit"], body: "cond")
        let limit = try (operand.document?["limit"]).map { value throws(CommandError) in try parse(value) }
        return .filter(parts.input, name: parts.variable, condition: parts.body, limit: limit)
    }

    private mutating func reduce(_ operand: BSONValue) throws(CommandError) -> Expression {
        let document = try ArgumentErrors.of("$reduce").check(
            operand, of: "$reduce", allowed: ["input", "initialValue", "in"])
        let body = document["in"] ?? .null
        let parsed = try binding(["this", "value"]) { (parser) throws(CommandError) in try parser.parse(body) }
        return .reduce(
            try parse(document["input"] ?? .null), initial: try parse(document["initialValue"] ?? .null), body: parsed)
    }
}

/// The names that users may give to variables.
enum VariableName {
    /// - Throws: FailedToParse (9).
    static func check(_ name: String) throws(CommandError) {
        guard let first = name.unicodeScalars.first else {
            throw .failedToParse("empty variable names are not allowed")
        }
        guard name == "CURRENT" || ("a"..."z").contains(first) || !first.isASCII else {
            throw .failedToParse("'\(name)' starts with an invalid character for a user variable name")
        }
        let invalid = name.unicodeScalars.first { character in
            character.isASCII && character != "_" && !character.properties.isAlphabetic
                && !("0"..."9").contains(character)
        }
        if let invalid {
            throw .failedToParse("'\(name)' contains an invalid character for a variable name: '\(invalid)'")
        }
    }
}
