package import Classroom
import Progress

/// Who a person is on a roster.
package enum RosterMatch: Sendable, Hashable {
    /// By the person's roster key.
    case chosen(Roster.Entry)
    /// By an identifier, or the same name in any order.
    case exact(Roster.Entry)
    /// By the name in another spelling, or without a middle name or second surname.
    case folded(Roster.Entry)
    /// The platform names this entry as the uploader of the person's file.
    case uploader(Roster.Entry)
    case ambiguous([Roster.Entry])
    /// The nearest name, which somebody has to confirm.
    case suggested(Roster.Entry)
    case missing
    /// The roster key is `Roster.nobody`.
    case excluded

    /// Nil unless the match is certain enough for a grade.
    package var entry: Roster.Entry? {
        switch self {
        case .chosen(let entry), .exact(let entry), .folded(let entry), .uploader(let entry): entry
        case .ambiguous, .suggested, .missing, .excluded: nil
        }
    }

    /// The entries to offer where the match is not certain.
    package var candidates: [Roster.Entry] {
        switch self {
        case .ambiguous(let entries): entries
        case .suggested(let entry): [entry]
        case .chosen, .exact, .folded, .uploader, .missing, .excluded: []
        }
    }
}

/// Matches people to the entries of a roster, in linear time. Several people may match one entry.
package struct RosterMatching: Sendable {
    package struct Person: Sendable {
        let name: String
        let rosterKey: String?
        let uploader: Uploader?

        /// A key that is not on the roster is ignored.
        package init(name: String, rosterKey: String? = nil, uploader: Uploader? = nil) {
            (self.name, self.rosterKey, self.uploader) = (name, rosterKey, uploader)
        }
    }

    /// In the order of the people.
    package let matches: [RosterMatch]
    /// The entries that nobody matches.
    package let absent: [Roster.Entry]

    package init(_ roster: Roster, members: [Member]) {
        self.init(roster, people: members.map { Person(name: $0.person.name, rosterKey: $0.rosterKey) })
    }

    package init(_ roster: Roster, people: [Person]) {
        let index = NameIndex(roster.entries)
        var matches = people.map { Self.match($0, in: roster, index) }
        var taken = Set(matches.compactMap(\.entry))
        // Part of a name is weak evidence: it only counts for an entry that nobody else may be.
        let partial = people.indices.filter { matches[$0] == .missing }.map { number in
            (number: number, entries: index.partial(people[number].name).map { roster.entries[$0] })
        }
        let claims = Dictionary(grouping: partial.flatMap(\.entries), by: \.key)
        for (number, entries) in partial {
            guard let entry = entries.first else { continue }
            let isFree = !taken.contains(entry) && claims[entry.key]?.count == 1
            matches[number] = entries.count > 1 ? .ambiguous(entries) : isFree ? .folded(entry) : .suggested(entry)
        }
        taken = Set(matches.compactMap(\.entry))
        if matches.contains(.missing) {
            let names = NearestNames(roster.entries)
            let isTaken = roster.entries.map(taken.contains)
            for number in people.indices where matches[number] == .missing {
                guard let position = names.nearest(to: people[number].name, isTaken: { isTaken[$0] }) else { continue }
                matches[number] = .suggested(roster.entries[position])
            }
        }
        self.matches = matches
        absent = roster.entries.filter { !taken.contains($0) }
    }

    /// A name on the roster wins over the uploader, so that handing in a classmate's file earns nothing.
    private static func match(_ person: Person, in roster: Roster, _ index: NameIndex) -> RosterMatch {
        if person.rosterKey == Roster.nobody { return .excluded }
        if let entry = person.rosterKey.flatMap(roster.entry) { return .chosen(entry) }
        let exact = index.exact(person.name)
        if exact.count == 1 { return .exact(roster.entries[exact[0]]) }
        let named = exact.isEmpty ? index.folded(person.name) : exact
        if named.count == 1 { return .folded(roster.entries[named[0]]) }
        let uploaders = person.uploader?.positions(in: roster, index) ?? []
        if uploaders.count == 1 {
            let possible = named.isEmpty ? index.partial(person.name) : named
            if possible.isEmpty || possible.contains(uploaders[0]) { return .uploader(roster.entries[uploaders[0]]) }
        }
        let several = named.isEmpty ? uploaders : named
        return several.count > 1 ? .ambiguous(several.map { roster.entries[$0] }) : .missing
    }
}
