package import Storage

/// Finds the names in a class that differ only by an added number, such as "Ann Lee" and "Ann Lee (2)".
package struct Namesakes {
    /// What follows the name in the account of a learner who has joined again without their link.
    package static let lostLinkMarker = " (lost link"

    private let keys: Set<String>

    package init(among names: [String]) {
        keys = Set(names.compactMap(Self.withoutNumber).map { LearnerName.key($0) })
    }

    /// The name as staff see it in a list: with the identifier if it could be confused with another.
    package func label(_ name: String, identifier: String?) -> String {
        guard let identifier, !keys.isEmpty, keys.contains(LearnerName.key(Self.withoutNumber(name) ?? name)) else {
            return name
        }
        return "\(name) \u{B7} \(identifier)"
    }

    /// The name as it was entered, without an added number or `lostLinkMarker`.
    package static func enteredName(of name: String) -> String {
        if let marker = name.firstRange(of: lostLinkMarker) { return String(name[..<marker.lowerBound]) }
        return withoutNumber(name) ?? name
    }

    /// Nil if the name has no added number.
    package static func withoutNumber(_ name: String) -> String? {
        guard name.hasSuffix(")"), let space = name.lastIndex(of: " "), name[space...].hasPrefix(" ("),
            Int(name[space...].dropFirst(2).dropLast()) != nil
        else { return nil }
        return String(name[..<space])
    }
}

extension [Member] {
    /// The people with `Namesakes.label` as their names. Use them only for display.
    package var labelledPeople: [Person] {
        let namesakes = Namesakes(among: map(\.person.name))
        return map { member in
            var person = member.person
            person.name = namesakes.label(person.name, identifier: member.identifier)
            return person
        }
    }

    package var labels: [PersonID: String] { Dictionary(uniqueKeysWithValues: labelledPeople.map { ($0.id, $0.name) }) }
}
