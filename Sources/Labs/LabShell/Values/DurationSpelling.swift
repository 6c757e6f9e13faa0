import BSON
import Signatures

/// Rewrites durations as people write them, such as "1 h 15 min", to the form that the sandbox reads: "1h15m".
enum DurationSpelling {
    /// Other values are returned unchanged, so that the error quotes what was typed.
    static func normalized(_ value: BSONValue) -> BSONValue {
        guard let text = value.string else { return value }
        var rest: Substring = text.drop { $0 == " " }
        var result = ""
        repeat {
            let number: Substring = rest.prefix { $0.isNumber || $0 == "." }
            rest = rest[number.endIndex...].drop { $0 == " " }
            let word: Substring = rest.prefix(while: \.isLetter)
            rest = rest[word.endIndex...].drop { $0 == " " }
            guard !number.isEmpty, let unit = unit(word) else { return value }
            result += "\(number)\(unit)"
        } while !rest.isEmpty
        return .string(result)
    }

    /// Rewrites an argument, or those of its options, that are declared as durations.
    static func normalized(_ value: BSONValue, for parameter: Parameter) -> BSONValue {
        parameter.kind == .span ? normalized(value) : normalized(value, options: parameter.options ?? [])
    }

    private static func normalized(_ value: BSONValue, options: [MethodOption]) -> BSONValue {
        guard !options.isEmpty else { return value }
        if let items = value.array { return .array(items.map { normalized($0, options: options) }) }
        guard let document = value.document else { return value }
        let fields: [(String, BSONValue)] = document.map { field -> (String, BSONValue) in
            guard let option = options.first(where: { $0.name == field.key }) else { return (field.key, field.value) }
            let inner: BSONValue = normalized(field.value, options: option.inner)
            return (field.key, takesDuration(option) ? normalized(inner) : inner)
        }
        return .document(BSONDocument(fields))
    }

    private static func takesDuration(_ option: MethodOption) -> Bool {
        switch option.kind {
        case .span, .flagOrSpan: true
        default: false
        }
    }

    private static func unit(_ word: Substring) -> String? {
        switch word {
        case "ms", "millisecond", "milliseconds": "ms"
        case "s", "sec", "secs", "second", "seconds": "s"
        case "m", "min", "mins", "minute", "minutes": "m"
        case "h", "hr", "hrs", "hour", "hours": "h"
        case "d", "day", "days": "d"
        default: nil
        }
    }
}
