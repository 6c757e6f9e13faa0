import BSON

/// An operator whose operands are all evaluated first: name, parameters and function.
package struct ExpressionOperator: Sendable {
    typealias Body = @Sendable ([BSONValue?]) throws(CommandError) -> BSONValue?

    typealias ComparingBody = @Sendable ([BSONValue?], Collation) throws(CommandError) -> BSONValue?

    let name: String
    let parameters: Parameters
    let body: Body
    /// The function of an operator that compares values, for a collation other than simple.
    private(set) var comparingBody: ComparingBody?

    enum Parameters: Sendable, Hashable {
        /// `{$op: x}` or `{$op: [x, y]}`.
        case positional(ClosedRange<Int>)
        /// `{$op: {a: x, b: y}}`, passed in this order. Omitted arguments have their default, and those without one are left
        /// out at the end.
        case named([String], defaults: [String: BSONValue] = [:])
        /// `{$op: x}` or `{$op: {date: x, timezone: y}}`, passed as date and time zone.
        case dated
        /// `{$op: x}`, where an array is a single operand.
        case single
    }

    init(_ name: String, _ parameters: Parameters, _ body: @escaping Body) {
        self.name = name
        self.parameters = parameters
        self.body = body
    }

    /// An operator whose result depends on the collation.
    static func comparing(_ name: String, _ parameters: Parameters, _ body: @escaping ComparingBody) -> Self {
        var function = Self(name, parameters) { operands throws(CommandError) in try body(operands, .simple) }
        function.comparingBody = body
        return function
    }

    /// An operator with exactly `count` operands.
    init(_ name: String, _ count: Int, _ body: @escaping Body) {
        self.init(name, .positional(count...count), body)
    }

    /// An operator with at least `minimum` operands.
    init(_ name: String, atLeast minimum: Int, _ body: @escaping Body) {
        self.init(name, .positional(minimum...Int.max), body)
    }

    /// Whether the server computes calls with constant operands before a pipeline runs.
    var isFolded: Bool { !Self.computedPerDocument.contains(name) }

    /// Whether evaluation stops at a null or missing operand, so that later operands cannot fail.
    var endsAtNull: Bool { name == "$concat" || name == "$concatArrays" }

    /// Whether the work depends only on the size of the result, not on the length of an array operand.
    var readsPartOfArray: Bool { Self.partialReaders.contains(name) }

    private static let partialReaders: Set<String> = [
        "$arrayElemAt", "$first", "$firstN", "$isArray", "$last", "$lastN", "$size", "$slice",
    ]

    private static let computedPerDocument: Set<String> = [
        "$bucket", "$firstN", "$getField", "$lastN", "$maxN", "$minN", "$regexFind", "$regexFindAll", "$regexMatch",
        "$replaceAll", "$replaceOne", "$setField", "$sortArray", "$unsetField", "$zip",
    ]

    private static let byName: [String: ExpressionOperator] = {
        let families = [
            arithmetic, rounding, comparison, logic, strings, patterns, arrays, arrayOrder, sets, objects, conversions,
            dates, dateParts, dateFormats, bitwise, trigonometry,
        ]
        var table: [String: ExpressionOperator] = [:]
        for family in families {
            for function in family { table[function.name] = function }
        }
        return table
    }()

    /// Operators of the server that the sandbox does not have.
    static let unavailable: Set<String> = ["$function", "$meta"]

    static func named(_ name: String) -> ExpressionOperator? { byName[name] }
}
