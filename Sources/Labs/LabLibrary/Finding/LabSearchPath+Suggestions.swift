import LabFormat
package import SystemIO
import Wording

extension LabSearchPath {
    /// The error for an unknown lab name. It suggests similar labs, or the course that has this name.
    package func unknownLab(_ name: String) -> PlainError {
        let meant = Self.meant(by: name, ids())
        let hint =
            courseNames().contains(name)
            ? "It is a course: use --course \(name). "
            : meant.isEmpty ? "" : "Did you mean \(listed(meant, "or"))? "
        return PlainError("There is no lab \"\(name)\". \(hint)Run shardlab list to see the available labs.")
    }

    /// Labs of this name in any topic, else the nearest name, else the labs of the topic.
    private static func meant(by name: String, _ ids: [String]) -> [String] {
        let same = ids.filter { $0.hasSuffix("/\(name)") }
        if !same.isEmpty { return same }
        if let near = Wording.nearest(name, in: ids) { return [near] }
        let names = ids.map { String($0.drop { $0 != "/" }.dropFirst()) }
        if !name.contains("/"), let near = Wording.nearest(name, in: names) {
            return ids.filter { $0.hasSuffix("/\(near)") }
        }
        return ids.filter { $0.hasPrefix("\(name)/") }
    }
}
