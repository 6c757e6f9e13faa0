import ArgumentParser
import Authoring

extension ReportFormat {
    /// The format that `--format` and its short forms such as `--json` agree on.
    static func chosen(_ option: ReportFormat?, flags: [(format: ReportFormat, isSet: Bool)]) throws -> ReportFormat {
        let named = flags.filter(\.isSet).map { ($0.format, "--\($0.format.rawValue)") }
        let given: [(format: ReportFormat, name: String)] = named + (option.map { [($0, "--format \($0)")] } ?? [])
        guard let first = given.first else { return .text }
        if let other = given.first(where: { $0.format != first.format }) {
            throw ValidationError("\(first.name) and \(other.name) cannot be used together.")
        }
        return first.format
    }

    /// Reads the value of `--format` for a command that has these formats.
    static func parse(_ name: String, among formats: [ReportFormat]) throws -> ReportFormat {
        if let format = ReportFormat(rawValue: name), formats.contains(format) { return format }
        throw ValidationError("Available formats: \(formats.map(\.rawValue).joined(separator: ", ")).")
    }
}
