/// What a person may do in a class. Each role includes those before it.
package enum Role: String, Sendable, Codable, CaseIterable, Comparable {
    case learner
    /// Sees the learners' work and replies to help requests.
    case assistant
    /// Changes the class and exports grades.
    case instructor
    /// Creates classes and appoints instructors. It is a property of the person, and holds in every class.
    case administrator

    package static func < (first: Role, second: Role) -> Bool {
        allCases.firstIndex(of: first) ?? 0 < allCases.firstIndex(of: second) ?? 0
    }
}
