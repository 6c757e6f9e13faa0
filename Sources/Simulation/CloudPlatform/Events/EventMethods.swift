import BSON
package import QueryLanguage
import ShardCluster

extension Platform {
    /// All events, or those of a name, within a window.
    func listEvents(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let wanted = try arguments.optionalString(0, "an event's name")
        if let wanted { try Self.checkEventName(wanted, of: "events.list") }
        let window = try Window(arguments.value(1), now: now)
        return .array(
            notices.all.filter { notice in
                (wanted == nil || wanted == "*" || notice.name.rawValue == wanted)
                    && notice.at >= window.from && notice.at < window.to
            }.map { .document($0.document) })
    }

    /// - Throws: BadValue (2), listing the valid event names.
    package static func checkEventName(_ name: String, of method: String) throws(CommandError) {
        guard name == "*" || eventNames.contains(name) else {
            throw .badValue(
                "\(method): there is no event \"\(name)\". Expected one of: \(eventNames.joined(separator: ", ")), or \"*\" for all."
            )
        }
    }
}
