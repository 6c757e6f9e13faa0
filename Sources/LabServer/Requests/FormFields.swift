import Foundation
import Hummingbird

/// The fields of a form or a query string.
struct FormFields: Sendable {
    private let fields: [(name: String, value: String)]

    init(_ body: String) {
        fields = body.split(separator: "&").compactMap { field in
            let parts = field.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard let name = Self.decoded(parts[0]), let value = Self.decoded(parts.count > 1 ? parts[1] : "") else {
                return nil
            }
            return (name, value)
        }
    }

    /// The first value of a field; nil if it is missing.
    subscript(name: String) -> String? { fields.first { $0.name == name }?.value }

    /// All values of a field, such as the options that are ticked.
    func all(_ name: String) -> [String] { fields.filter { $0.name == name }.map(\.value) }

    func number(_ name: String) -> Int? { self[name].flatMap { Int($0) } }

    /// Fields whose names end in a number, such as `blank-2`, by that number.
    func numbered(_ start: String) -> [(Int, String)] {
        fields.compactMap { field in
            guard field.name.hasPrefix(start), let number = Int(field.name.dropFirst(start.count)) else { return nil }
            return (number, field.value)
        }.sorted { $0.0 < $1.0 }
    }

    /// Browsers send line ends as CR LF.
    private static func decoded(_ text: Substring) -> String? {
        text.replacing("+", with: " ").removingPercentEncoding?.replacing("\r\n", with: "\n")
    }
}

extension Request {
    /// Unlike Hummingbird's `queryParameters`, this decodes `+`, which browsers write for a space.
    var query: FormFields { FormFields(uri.query ?? "") }
}
