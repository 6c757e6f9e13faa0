import Synchronization

/// Matches people to a roster. It keeps its indexes, so asking for one person at a time is as fast as asking for all.
final class RosterMatcher: Sendable {
    typealias Person = RosterMatching.Person

    private let roster: Roster
    private let index: Mutex<NameIndex>

    init(_ roster: Roster) {
        self.roster = roster
        index = Mutex(NameIndex(roster.entries))
    }

    func match(_ person: Person) -> RosterMatch { matches(of: [person])[0] }

    func matches(of people: [Person]) -> [RosterMatch] {
        index.withLock { Self.matches(of: people, in: roster, $0) }
    }

    /// The entries that may have uploaded a file.
    func entries(for uploader: Uploader) -> [Roster.Entry] {
        index.withLock { uploader.positions(in: roster, $0) }.map { roster.entries[$0] }
    }

    private static func matches(of people: [Person], in roster: Roster, _ index: NameIndex) -> [RosterMatch] {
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
        for number in people.indices where matches[number] == .missing {
            let nearest = index.nearestNames.nearest(to: people[number].name) { taken.contains(roster.entries[$0]) }
            if let nearest { matches[number] = .suggested(roster.entries[nearest]) }
        }
        return matches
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
