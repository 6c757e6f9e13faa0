package import SystemIO

/// A person in a platform's course, from a launch or from the roster.
package struct PlatformMember: Sendable, Hashable {
    /// The platform's opaque id for the person.
    package let subject: String
    /// Nil if the platform withholds it.
    package let name: String?
    package let roles: [String]

    /// - Parameter fields: An object with `name`, or with `given_name` and `family_name`.
    package init(subject: String, fields: JSON, roles: JSON) {
        let parts: [String] = ["given_name", "family_name"].compactMap { fields[$0].string }
        let names: [String] = [fields["name"].string ?? "", parts.joined(separator: " ")]
        self.subject = subject
        name = names.first { !$0.allSatisfy(\.isWhitespace) }
        self.roles = roles.elements.compactMap(\.string)
    }

    package var hasValidSubject: Bool { subject.isPlainLine(maxBytes: Launch.maxIDBytes) }
}
