import Classroom
import Foundation
import Grading
import Hummingbird
import LabShell
import Storage

/// A person who wants to join a class.
struct Applicant: Sendable {
    /// Their answer when asked who they are on the roster.
    enum Choice: Sendable, Equatable {
        /// A position in the roster. Its keys are student numbers, which do not belong in a page.
        case entry(Int)
        /// A student number, a login or an e-mail address.
        case identifier(String)
        case notListed
        /// They have joined before; see `SecondAccount`.
        case lostLink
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
        /// Whether somebody has joined under an entry with a similar name.
        var hasJoined = false
    }

    enum Outcome: Sendable {
        /// `session` is the token of a newcomer's session; nil for a person who was already signed in.
        case joined(session: String?)
        case undecided(Question)
    }

    /// Nil for a newcomer.
    let person: Person?
    let name: String
    /// Whether they entered the join code. Only then is the roster consulted, so that it leaks nothing to others.
    let hasCode: Bool
    let choice: Choice?

    private static let maxCandidates = 8

    /// - Throws: `SiteError` if the name is not valid or is taken.
    func join(_ labClass: LabClass, in classes: ClassStore) throws -> Outcome {
        let name = try Self.validName(name)
        if choice == .lostLink {
            return try add(names: SecondAccount.names(for: name), rosterKey: nil, to: labClass, in: classes)
        }
        guard hasCode, let index = try IndexedRoster.of(labClass.id, in: classes) else {
            return try add(names: [name], rosterKey: nil, to: labClass, in: classes)
        }
        let learners = try classes.members(of: labClass.id).filter { $0.role == .learner }
        let people = learners.map {
            RosterMatching.Person(name: $0.person.name, rosterKey: $0.rosterKey, identifier: $0.identifier)
        }
        let applicant = RosterMatching.Person(name: name)
        var matches = index.nameMatcher.matches(of: people + [applicant])
        let match = matches.removeLast()
        let taken = Set(matches.compactMap(\.entry))
        if let entry = match.entry, taken.contains(entry) { throw Self.nameTaken(name, advice: "") }
        let offered: [Roster.Entry] = (match.entry.map { [$0] } ?? match.candidates)
            .filter { !taken.contains($0) }.compactMap { index.roster.entry(key: $0.key) }
        if let entry = entry(for: match, among: offered, in: index) {
            let base = entry.hasName(name) ? LearnerName.normalized(entry.displayName) ?? name : name
            let numbered = (2...Self.maxCandidates).compactMap { LearnerName.normalized("\(base) \($0)") }
            return try add(names: [base] + numbered, rosterKey: entry.key, to: labClass, in: classes)
        }
        guard choice == .notListed else {
            var question = Self.question(about: offered, in: index)
            question.hasJoined = person == nil && match.candidates.contains(where: taken.contains)
            let isTaken = learners.contains { LearnerName.key($0.person.name) == LearnerName.key(name) }
            if isTaken, offered.isEmpty, person == nil { throw Self.nameTaken(name, advice: "") }
            return .undecided(question)
        }
        return try add(names: [name], rosterKey: match.entry == nil ? nil : Roster.declined, to: labClass, in: classes)
    }

    /// Only an exact match needs no confirmation.
    private func entry(for match: RosterMatch, among offered: [Roster.Entry], in index: IndexedRoster) -> Roster.Entry?
    {
        if case .exact(let entry) = match { return entry }
        switch choice {
        case .entry(let position):
            return offered.first { index.roster.position(ofKey: $0.key) == position }
        case .identifier(let text): return offered.first { $0.hasIdentifier(text) && index.hasNamesake(of: $0) }
        case .notListed, .lostLink, nil: return nil
        }
    }

    private static func question(about entries: [Roster.Entry], in index: IndexedRoster) -> Question {
        var question = Question()
        for entry in entries.prefix(maxCandidates) {
            if index.hasNamesake(of: entry) {
                question.hasNamesakes = true
            } else if let position = index.roster.position(ofKey: entry.key) {
                question.candidates.append(Candidate(position: position, name: entry.displayName))
            }
        }
        return question
    }

    static func validName(_ text: String) throws -> String {
        guard let name = LearnerName.normalized(text) else {
            throw SiteError(.badRequest, "Enter a name of \(LearnerName.limits).")
        }
        return name
    }

    /// A newcomer gets the first of `names` that is free. An existing person keeps their name.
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
        throw Self.nameTaken(names.first ?? name, advice: " Otherwise, add your last name.")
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
    static let identifierField = "identifier"
    static let notListedValue = "no"
    static let lostLinkValue = "lost-link"

    init?(in fields: FormFields) {
        if let position = fields.number(Self.field) {
            self = .entry(position)
        } else if fields[Self.field] == Self.notListedValue {
            self = .notListed
        } else if fields[Self.field] == Self.lostLinkValue {
            self = .lostLink
        } else if let text = fields[Self.identifierField] {
            self = .identifier(text.abridged(maxBytes: LearnerName.maxBytes).trimmingCharacters(in: .whitespaces))
        } else {
            return nil
        }
    }
}
