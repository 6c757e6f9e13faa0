/// The part of a query that the server has rejected, such as an operator with its dollar sign.
///
/// MongoDB's reply names it only in the message, and may come from a real server. So these messages are written and
/// read here, and nowhere else.
package enum QueryRejection: Sendable, Hashable {
    case topLevelOperator(String)
    case fieldOperator(String)
    case stage(String)
    case argumentOfCount

    private static let topLevelPrefix: String = "unknown top level operator: "
    private static let fieldPrefix: String = "unknown operator: "
    private static let countMessage: String = "$count takes no arguments, i.e. $count:{}"
    private static let stageCode: Int32 = 40324

    /// Nil for any other error.
    package init?(code: Int32, message: String) {
        let word = message.drop { $0 != "$" }.prefix { !" ':,".contains($0) }
        let name = word.split(separator: ".").joined(separator: ".")
        switch code {
        case ErrorCode.badValue.number where message.hasPrefix(Self.topLevelPrefix): self = .topLevelOperator(name)
        case ErrorCode.badValue.number where message.hasPrefix(Self.fieldPrefix): self = .fieldOperator(name)
        case Self.stageCode: self = .stage(name)
        case _ where message.hasPrefix(Self.countMessage): self = .argumentOfCount
        default: return nil
        }
    }

    var error: CommandError {
        switch self {
        case .topLevelOperator(let name):
            .badValue(
                "\(Self.topLevelPrefix)\(name). If you have a field name that starts with a '$' symbol, "
                    + "consider using $getField or $setField.")
        case .fieldOperator(let name): .badValue(Self.fieldPrefix + name)
        case .stage(let name): .location(Self.stageCode, "Unrecognized pipeline stage name: '\(name)'")
        case .argumentOfCount: .typeMismatch(Self.countMessage)
        }
    }
}
