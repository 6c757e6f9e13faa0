import Classroom
import Foundation
import Grading
import Hummingbird
import Storage

/// Somebody who wants to join a class.
struct Applicant: Sendable {
    /// Their answer when asked who they are on the roster.
    enum Choice: Sendable, Equatable {
        /// A position in the roster. Its keys are student numbers, which do not belong in a page.
        case entry(Int)
        /// A student number, a login or an e-mail address.
        case identifier(String)
        case notListed
    }

    struct Candidate: Sendable {
        let position: Int
        let name: String
    }

    /// Asks who somebody is on the roster.
    struct Question: Sendable {
        /// Entries with a similar name that is unique on the roster.
        var candidates: [Candidate] = []
        /// Whether several entries share a similar name, so that only an identifier tells them apart.
        var hasNamesakes = false
    }

    enum Outcome: Sendable {
        /// With the token of a newcomer's session.
        case joined(session: String?)
        case undecided(Question)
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
        let applicant = RosterMatching.Person(name: name)
        var matches = RosterMatching(roster.withoutIdentifiers, people: people + [applicant]).matches
        let match = matches.removeLast()
        let taken = Set(matches.compactMap(\.entry))
        if let entry = match.entry, taken.contains(entry) { throw Self.nameTaken(name, advice: "") }
        let offered: [Roster.Entry] = (match.entry.map { [$0] } ?? match.candidates)
            .filter { !taken.contains($0) }.compactMap { roster.entry(key: $0.key) }
        if let entry = entry(for: match, among: offered, in: roster) {
            let base = entry.hasName(name) ? LearnerName.normalized(entry.displayName) ?? name : name
            let numbered = (2...Self.maxCandidates).compactMap { LearnerName.normalized("\(base) \($0)") }
            return try add(names: [base] + numbered, rosterKey: entry.key, to: labClass, in: classes)
        }
        guard choice == .notListed else { return .undecided(Self.question(about: offered, in: roster)) }
        return try add(names: [name], rosterKey: match.entry == nil ? nil : Roster.declined, to: labClass, in: classes)
    }

    /// Only an exact match needs no confirmation.
    private func entry(for match: RosterMatch, among offered: [Roster.Entry], in roster: Roster) -> Roster.Entry? {
        if case .exact(let entry) = match { return entry }
        switch choice {
        case .entry(let position):
            return offered.first { roster.entries.indices.contains(position) && roster.entries[position] == $0 }
        case .identifier(let text): return offered.first { $0.hasIdentifier(text) && roster.hasNamesake(of: $0) }
        case .notListed, nil: return nil
        }
    }

    private static func question(about entries: [Roster.Entry], in roster: Roster) -> Question {
        var question = Question()
        for entry in entries.prefix(maxCandidates) {
            if roster.hasNamesake(of: entry) {
                question.hasNamesakes = true
            } else if let position = roster.entries.firstIndex(of: entry) {
                question.candidates.append(Candidate(position: position, name: entry.displayName))
            }
        }
        return question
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

extension Roster {
    fileprivate func hasNamesake(of entry: Entry) -> Bool {
        let name: String = entry.displayName.lowercased()
        return entries.contains { $0 != entry && $0.displayName.lowercased() == name }
    }
}

extension Applicant.Choice {
    static let field = "listed"
    static let identifierField = "identifier"
    static let notListedValue = "no"

    init?(in fields: FormFields) {
        if let position = fields.number(Self.field) {
            self = .entry(position)
        } else if fields[Self.field] == Self.notListedValue {
            self = .notListed
        } else if let text = fields[Self.identifierField] {
            self = .identifier(text.trimmingCharacters(in: .whitespaces))
        } else {
            return nil
        }
    }
}
