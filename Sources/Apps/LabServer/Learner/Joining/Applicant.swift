import Classroom
import Grading
import Hummingbird
import Storage

/// Somebody who wants to join a class.
struct Applicant: Sendable {
    /// Their answer when asked who they are on the roster.
    enum Choice: Sendable, Equatable {
        /// A position in the roster. Its keys are student numbers, which do not belong in a page.
        case entry(Int)
        case notListed
    }

    struct Candidate: Sendable {
        let position: Int
        let label: String
    }

    enum Outcome: Sendable {
        /// With the token of a newcomer's session.
        case joined(session: String?)
        /// The name is not on the roster. These entries are similar.
        case unlisted([Candidate])
    }

    /// Nil for a newcomer.
    let person: Person?
    let name: String
    /// Only then is the roster consulted, so that it reveals nothing to anybody else.
    let hasCode: Bool
    let choice: Choice?

    private static let maxCandidates = 8

    /// - Throws: `SiteError` if the name is not valid or is taken.
    func join(_ labClass: LabClass, in classes: ClassStore) throws -> Outcome {
        let name = try Self.validName(name)
        guard hasCode, let file = try classes.roster(of: labClass.id), let roster = try? Roster(file) else {
            return try add(names: [name], rosterKey: nil, to: labClass, in: classes)
        }
        let learners = try classes.members(of: labClass.id).filter { $0.role == .learner }
        let people = learners.map { RosterMatching.Person(name: $0.person.name, rosterKey: $0.rosterKey) }
        var matches = RosterMatching(roster, people: people + [RosterMatching.Person(name: name)]).matches
        let match = matches.removeLast()
        let taken = Set(matches.compactMap(\.entry))
        let candidates = match.candidates.filter { !taken.contains($0) }.prefix(Self.maxCandidates).map { entry in
            // Namesakes need more than their name.
            let label = match.candidates.count > 1 ? entry.label : entry.displayName
            return Candidate(position: roster.entries.firstIndex(of: entry) ?? 0, label: label)
        }
        let chosen = candidates.first { choice == .entry($0.position) }.map { roster.entries[$0.position] }
        guard let entry = match.entry ?? chosen else {
            guard choice == .notListed else { return .unlisted(candidates) }
            return try add(names: [name], rosterKey: nil, to: labClass, in: classes)
        }
        guard !taken.contains(entry) else { throw Self.nameTaken(name, advice: "") }
        let listed = LearnerName.normalized(entry.displayName) ?? name
        let numbered = (2...Self.maxCandidates).compactMap { LearnerName.normalized("\(listed) \($0)") }
        return try add(names: [listed] + numbered, rosterKey: entry.key, to: labClass, in: classes)
    }

    static func validName(_ text: String) throws -> String {
        guard let name = LearnerName.normalized(text) else {
            throw SiteError(.badRequest, "Enter a name of 1 to \(LearnerName.maxLength) characters.")
        }
        return name
    }

    /// A newcomer gets the first of the names that is free. Anybody else keeps their name.
    private func add(
        names: [String], rosterKey: String?, to labClass: LabClass, in classes: ClassStore
    ) throws -> Outcome {
        let clock = WallTime.now()
        if let person {
            guard try classes.admit(person, rosterKey: rosterKey, to: labClass.id, clock: clock) else {
                throw SiteError(
                    .conflict,
                    "Somebody in this class is already called \(person.name). Change your name in your account, then join."
                )
            }
            return .joined(session: nil)
        }
        for name in names {
            guard let added = try classes.addMember(named: name, to: labClass.id, clock: clock) else { continue }
            if let rosterKey { try classes.setRosterKey(rosterKey, of: added.id, in: labClass.id) }
            return .joined(session: try classes.progress.startSessionWithLink(for: added.id))
        }
        throw Self.nameTaken(names[0], advice: " Otherwise, add your last name.")
    }

    private static func nameTaken(_ name: String, advice: String) -> SiteError {
        SiteError(
            .conflict,
            "The name \(name) is already taken. If that is you, open your personal link or ask your instructor for it."
                + advice)
    }
}

extension Applicant.Choice {
    static let field = "listed"
    static let notListedValue = "no"

    init?(in fields: FormFields) {
        if let position = fields.number(Self.field) {
            self = .entry(position)
        } else if fields[Self.field] == Self.notListedValue {
            self = .notListed
        } else {
            return nil
        }
    }
}
