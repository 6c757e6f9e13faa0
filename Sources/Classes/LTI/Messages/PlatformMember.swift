package import SystemIO

/// A person in a platform's course, from a launch or from the roster.
package struct PlatformMember: Sendable, Hashable {
    /// The platform's opaque id for the person.
    package let subject: String
    /// Nil if the platform withholds it.
    package let name: String?
    /// The institution's ID for the person, or else their e-mail address; nil if the platform shares neither.
    package let identifier: String?
    package let roles: [String]

    /// - Parameter fields: An object with `name`, or with `given_name` and `family_name`.
    package init(subject: String, fields: JSON, roles: JSON) {
        let parts: [String] = ["given_name", "family_name"].compactMap { fields[$0].string }
        let names: [String] = [fields["name"].string ?? "", parts.joined(separator: " ")]
        self.subject = subject
        name = names.first { !$0.allSatisfy(\.isWhitespace) }
        // A launch and a roster have the ID in different places. A variable that has no value is left as it is.
        let launched = Launch(verified: fields)[core: "lis"]["person_sourcedid"]
        identifier = [launched, fields["lis_person_sourcedid"], fields["email"]].compactMap(\.identifier).first {
            $0.isPlainLine(maxBytes: Launch.maxIDBytes) && !$0.hasPrefix("$") && !$0.allSatisfy(\.isWhitespace)
        }
        self.roles = roles.elements.compactMap(\.string)
    }

    package var hasValidSubject: Bool { subject.isPlainLine(maxBytes: Launch.maxIDBytes) }
}
