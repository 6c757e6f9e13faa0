package import Classroom
import Storage

/// The result of matching a person to a roster.
package enum RosterMatch: Sendable, Hashable {
    /// Matched by the person's roster key, or by their identifier from a platform.
    case chosen(Roster.Entry)
    /// Matched by an identifier, or by the same name in any word order.
    case exact(Roster.Entry)
    /// Matched by the name in another spelling.
    case folded(Roster.Entry)
    /// The platform names this entry as the uploader of the person's file.
    case uploader(Roster.Entry)
    case ambiguous([Roster.Entry])
    /// The nearest name, or one that fits in part. Somebody has to confirm it.
    case suggested(Roster.Entry)
    case missing
    /// The roster key is `Roster.nobody`.
    case excluded
    /// The person's entry is no longer on the roster. An entry with their name may be a namesake's.
    case dropped
    /// The person fits this entry, but it belongs to another account of the class.
    case taken(Roster.Entry)

    /// Nil unless the match is certain enough for a grade.
    package var entry: Roster.Entry? {
        switch self {
        case .chosen(let entry), .exact(let entry), .folded(let entry), .uploader(let entry): entry
        case .ambiguous, .suggested, .missing, .excluded, .dropped, .taken: nil
        }
    }

    /// The entries to offer where the match is not certain.
    package var candidates: [Roster.Entry] {
        switch self {
        case .ambiguous(let entries): entries
        case .suggested(let entry), .taken(let entry): [entry]
        case .chosen, .exact, .folded, .uploader, .missing, .excluded, .dropped: []
        }
    }
}

/// Matches people to the entries of a roster, in linear time. Several files may match one entry, but only
/// one account.
package struct RosterMatching: Sendable {
    package struct Person: Sendable {
        let name: String
        let rosterKey: String?
        let uploader: Uploader?
        /// See `Member.identifier`.
        let identifier: String?
        /// When the person joined the class; nil for somebody who is only known from a file.
        let joined: Int64?

        package init(
            name: String, rosterKey: String? = nil, uploader: Uploader? = nil, identifier: String? = nil,
            joined: Int64? = nil
        ) {
            self.identifier = identifier
            self.joined = joined
            (self.name, self.rosterKey, self.uploader) = (name, rosterKey, uploader)
        }

        init(_ member: Member) {
            self.init(
                name: member.person.name, rosterKey: member.rosterKey, identifier: member.identifier,
                joined: member.joined)
        }
    }

    /// In the order of the people.
    package let matches: [RosterMatch]
    /// The entries that nobody matches, except for Canvas's test student.
    package let absent: [Roster.Entry]

    package init(_ roster: Roster, members: [Member], matcher: RosterMatcher? = nil) {
        self.init(roster, people: members.map(Person.init), matcher: matcher)
    }

    /// - Parameter matcher: The roster's index, if the caller has one.
    package init(_ roster: Roster, people: [Person], matcher: RosterMatcher? = nil) {
        matches = (matcher ?? RosterMatcher(roster)).matches(of: people)
        let taken = Set(matches.compactMap(\.entry))
        absent = roster.entries.filter { !taken.contains($0) && !$0.isTestStudent }
    }
}
