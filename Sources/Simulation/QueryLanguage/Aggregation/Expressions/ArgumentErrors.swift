import BSON

/// The server's errors for the named arguments of one operator. Each operator has its own codes and wording.
///
/// In a message, `%` stands for the operator, `#` for the argument or the type found, and `=` for the operand.
struct ArgumentErrors: Sendable {
    typealias Text = (code: Int32, text: String)

    let notAnObject: Text
    let unknown: Text
    /// The required arguments, in the order in which they are checked.
    let missing: [(name: String, code: Int32)]
    let missingText: String

    private init(
        _ notAnObject: Text, _ unknown: Text, _ missing: [(name: String, code: Int32)], _ missingText: String
    ) {
        self.notAnObject = notAnObject
        self.unknown = unknown
        self.missing = missing
        self.missingText = missingText
    }

    /// - Throws: The error for an operand that is not a document, has an unknown argument or lacks a required one.
    func check(_ operand: BSONValue, of name: String, allowed: [String]) throws(CommandError) -> BSONDocument {
        guard let document = operand.document else {
            throw Self.error(notAnObject, name, operand.typeName, operand)
        }
        if let other = document.keys.first(where: { !allowed.contains($0) }) {
            throw Self.error(unknown, name, other, operand)
        }
        if let absent = missing.first(where: { document[$0.name] == nil }) {
            throw Self.error((absent.code, missingText), name, absent.name, operand)
        }
        return document
    }

    private static func error(_ text: Text, _ name: String, _ detail: String, _ operand: BSONValue) -> CommandError {
        let parts = text.text.map { character in
            switch character {
            case "%": name
            case "#": detail
            case "=": operand.serverText
            default: String(character)
            }
        }
        return .location(text.code, parts.joined())
    }

    static func of(_ name: String) -> ArgumentErrors { byName[name] ?? conversion }

    private static let onlyObject = "% only supports an object as its argument"
    private static let unrecognized = "Unrecognized argument to %: #"
    private static let found = "% found an unknown argument: #"
    private static let required = "% requires '#' to be specified"
    private static let parameter = "Missing '#' parameter to %"
    private static let parameterUnknown = "Unrecognized parameter to %: #"

    /// `$convert` uses the generic code FailedToParse (9).
    private static let conversion = ArgumentErrors(
        (9, "% expects an object of named arguments but found: #"), (9, found), [("input", 9), ("to", 9)], parameter)

    private static let byName: [String: ArgumentErrors] = {
        let shift = ArgumentErrors(
            (5_166_400, "% expects an object as its argument"),
            (
                5_166_401,
                unrecognized + ". Expected arguments are startDate, unit, amount, and optionally timezone."
            ), [("startDate", 5_166_402), ("unit", 5_166_402), ("amount", 5_166_402)],
            "% requires startDate, unit, and amount to be present")
        let trim = ArgumentErrors(
            (50696, "% only supports an object as an argument, found #"), (50694, found), [("input", 50695)],
            "% requires an '#' field")
        let replace = ArgumentErrors(
            (51751, "% requires an object as an argument, found: #"), (51750, found),
            [("input", 51749), ("find", 51748), ("replacement", 51747)], required)
        let pattern = ArgumentErrors(
            (51103, "% expects an object of named arguments but found: #"), (31024, found),
            [("input", 31022), ("regex", 31023)], "% requires '#' parameter")
        let ends = several(5_787_801)
        let extremes = several(5_787_900)
        return [
            "$dateAdd": shift, "$dateSubtract": shift,
            "$dateDiff": ArgumentErrors(
                (5_166_301, onlyObject), (5_166_302, unrecognized),
                [("startDate", 5_166_303), ("endDate", 5_166_304), ("unit", 5_166_305)], parameter),
            "$dateTrunc": ArgumentErrors(
                (5_439_007, onlyObject),
                (
                    5_439_008,
                    unrecognized
                        + ". Expected arguments are date, unit, and optionally, binSize, timezone, startOfWeek"
                ), [("date", 5_439_009), ("unit", 5_439_010)], parameter),
            "$dateFromParts": ArgumentErrors((40519, onlyObject), (40518, unrecognized), [], ""),
            "$dateToString": ArgumentErrors((18629, onlyObject), (18534, unrecognized), [("date", 18628)], parameter),
            "$dateFromString": ArgumentErrors(
                (40540, "% only supports an object as an argument, found: #"), (40541, unrecognized),
                [("dateString", 40542)], parameter),
            "$dateToParts": ArgumentErrors((40524, onlyObject), (40520, unrecognized), [("date", 40522)], parameter),
            "$zip": ArgumentErrors(
                (34460, "% only supports an object as an argument, found #"), (34464, found), [("inputs", 34465)],
                "% requires at least one input array"),
            "$sortArray": ArgumentErrors(
                (2_942_500, "% requires an object as an argument, found: #"), (2_942_501, found),
                [("input", 2_942_502), ("sortBy", 2_942_503)], required),
            "$firstN": ends, "$lastN": ends, "$minN": extremes, "$maxN": extremes,
            "$trim": trim, "$ltrim": trim, "$rtrim": trim,
            "$replaceOne": replace, "$replaceAll": replace,
            "$regexMatch": pattern, "$regexFind": pattern, "$regexFindAll": pattern,
            "$setField": ArgumentErrors(
                (4_161_100, onlyObject), (4_161_101, found),
                [("field", 4_161_102), ("value", 4_161_103), ("input", 4_161_109)], required),
            "$unsetField": ArgumentErrors(
                (4_161_100, onlyObject), (4_161_101, found), [("field", 4_161_102), ("input", 4_161_109)], required),
            "$getField": ArgumentErrors(
                (3_041_700, onlyObject), (3_041_701, found), [("field", 3_041_702), ("input", 3_041_703)], required),
            "$cond": ArgumentErrors(
                (16020, onlyObject), (17083, parameterUnknown), [("if", 17080), ("then", 17081), ("else", 17082)],
                parameter),
            "$let": ArgumentErrors(
                (16874, onlyObject), (16875, parameterUnknown), [("vars", 16876), ("in", 16877)], parameter),
            "$map": ArgumentErrors(
                (16878, onlyObject), (16879, parameterUnknown), [("input", 16880), ("in", 16882)], parameter),
            "$filter": ArgumentErrors(
                (28646, onlyObject), (28647, parameterUnknown), [("input", 28648), ("cond", 28650)], parameter),
            "$reduce": ArgumentErrors(
                (40075, "% requires an object as an argument, found: #"), (40076, found),
                [("input", 40077), ("initialValue", 40078), ("in", 40079)], required),
        ]
    }()

    /// `$firstN` and similar operators, which are also accumulators.
    private static func several(_ notAnObject: Int32) -> ArgumentErrors {
        ArgumentErrors(
            (notAnObject, "specification must be an object; found %: ="),
            (5_787_901, "Unknown argument for 'n' operator: #"), [("n", 5_787_906), ("input", 5_787_907)],
            "Missing value for '#'")
    }
}
