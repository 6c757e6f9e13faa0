import BSON
import ShellSyntax

/// Names are compared as Swift strings, which takes quadratic time for a long run of combining marks. Stored values
/// are compared by their bytes, and need no limit.
extension Machine {
    func checkMarks(in name: String, at span: SourceSpan?) throws(Interruption) {
        guard CombiningMarks.exceedLimit(in: name) else { return }
        throw .error(
            ShellError(
                "", "A name has more than \(CombiningMarks.maxRun) combining marks on one character.", at: span,
                remedy: "Remove them."))
    }

    /// Checks every string in an argument.
    func checkMarks(in argument: BSONValue, at span: SourceSpan?) throws(Interruption) {
        switch argument {
        case .string(let text): try checkMarks(in: text, at: span)
        case .array(let values): for value in values { try checkMarks(in: value, at: span) }
        case .document(let document): for field in document { try checkMarks(in: field.value, at: span) }
        default: break
        }
    }
}
