extension Role {
    private static let vocabulary = "http://purl.imsglobal.org/vocab/lis/v2/membership"

    /// The role for a platform's roles in a course; nil for observers, designers and those who are not enrolled.
    ///
    /// Roles in the institution do not count: a student of this course may teach another.
    package init?(platformRoles: [String]) {
        // Moodle's roster uses the short names that the specification still allows.
        let roles: [Substring] = platformRoles.compactMap { role in
            if role.hasPrefix(Self.vocabulary) { return role.dropFirst(Self.vocabulary.count) }
            return ["Learner", "Instructor"].contains(role) ? "#\(role)" : nil
        }
        let isAssistant: Bool = roles.contains { $0.hasPrefix("/Instructor#TeachingAssistant") }
        let isLearner: Bool = roles.contains { $0 == "#Learner" || $0.hasPrefix("/Learner#") }
        if roles.contains("#Instructor") || roles.contains("#Administrator") {
            self = isAssistant ? .assistant : .instructor
        } else if isLearner {
            // Open edX calls the learners who moderate its forum teaching assistants.
            self = .learner
        } else if isAssistant {
            self = .assistant
        } else {
            return nil
        }
    }
}
