package import BSON
import SimKernel
import Wording

/// Formats a value of a reply for a table or a sentence.
package enum ValueText {
    package static func of(_ value: BSONValue) -> String {
        switch value {
        case .null, .undefined: "-"
        case .string(let text): text
        case .bool(let flag): flag ? "yes" : "no"
        // A sandbox date is shown as the time since the start.
        case .date(let ms): Figure.clock(seconds: Int64(VirtualDate.time(ms: ms).inSeconds))
        case .array(let values): values.map(of).joined(separator: ", ")
        default: value.double.map { Figure.decimal($0) } ?? ExtendedJSON.relaxed(value)
        }
    }
}
