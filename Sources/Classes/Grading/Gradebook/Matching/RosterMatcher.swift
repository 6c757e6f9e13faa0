import Synchronization

/// Matches people to a roster. It keeps its indexes, so asking for one person at a time is as fast as asking for all.
package final class RosterMatcher: Sendable {
    package typealias Person = RosterMatching.Person

    private let roster: Roster
    private let index: Mutex<NameIndex>

    package init(_ roster: Roster) {
        self.roster = roster
        index = Mutex(NameIndex(roster.entries))
    }

    package func match(_ person: Person) -> RosterMatch { matches(of: [person])[0] }

    package func matches(of people: [Person]) -> [RosterMatch] {
        index.withLock { Self.matches(of: people, in: roster, $0) }
    }

    /// The entries that may have uploaded a file.
    func entries(for uploader: Uploader) -> [Roster.Entry] {
        index.withLock { uploader.positions(in: roster, $0) }.map { roster.entries[$0] }
    }

    /// The uploader's entry, if `name` matches it, and no other entry more closely.
    func entry(of uploader: Uploader, named name: String) -> Roster.Entry? {
        index.withLock { index in
            let positions: [Int] = uploader.positions(in: roster, index)
            let named: [Int] = [index.exact(name), index.folded(name), index.partial(name)].first { !$0.isEmpty } ?? []
            return positions.count == 1 && named.contains(positions[0]) ? roster.entries[positions[0]] : nil
        }
    }

    private static func matches(of people: [Person], in roster: Roster, _ index: NameIndex) -> [RosterMatch] {
        var matches = people.map { Self.match($0, in: roster, index) }
        keepOneAccountPerEntry(in: &matches, of: people)
        let taken = Set(matches.compactMap(\.entry))
        let isTaken: (Int) -> Bool = { taken.contains(roster.entries[$0]) }
        for number in people.indices where matches[number] == .missing {
            let name = people[number].name
            var similar = index.partial(name)
            if similar.isEmpty, let nearest = index.nearestNames.nearest(to: name, isTaken: isTaken) {
                similar = [nearest]
            }
            let entries = similar.map { roster.entries[$0] }
            if let entry = entries.first {
                matches[number] = entries.count > 1 ? .ambiguous(entries) : .suggested(entry)
            }
        }
        return matches
    }

    /// An entry belongs to the account that has its key, or else to the first to join that fits it.
    private static func keepOneAccountPerEntry(in matches: inout [RosterMatch], of people: [Person]) {
        let claims = people.indices.compactMap { index -> (rank: (Int, Int64), index: Int, entry: Roster.Entry)? in
            guard let joined = people[index].joined, let entry = matches[index].entry else { return nil }
            let hasKey = people[index].rosterKey != nil && matches[index] == .chosen(entry)
            return ((hasKey ? 0 : 1, joined), index, entry)
        }
        var owned: Set<Roster.Entry> = []
        for claim in claims.sorted(by: { $0.rank < $1.rank }) where !owned.insert(claim.entry).inserted {
            matches[claim.index] = .taken(claim.entry)
        }
    }

    /// A name on the roster wins over the uploader, so that handing in a classmate's file earns nothing.
    private static func match(_ person: Person, in roster: Roster, _ index: NameIndex) -> RosterMatch {
        if person.rosterKey == Roster.nobody { return .excluded }
        if person.rosterKey == Roster.dropped { return .dropped }
        if let key = person.rosterKey, key != Roster.declined {
            if let entry = roster.entry(key: key) { return .chosen(entry) }
            // The key may come from an export with other columns.
            for case let identifier? in [key, person.identifier] {
                let entries = index.identified(by: identifier).map { roster.entries[$0] }
                if entries.count == 1, entries[0].hasName(person.name) { return .chosen(entries[0]) }
            }
            return .dropped
        }
        if let match = RosterMatch(byIdentifierOf: person, in: roster, index) { return match }
        let exact = index.exact(person.name)
        if exact.count == 1 { return .exact(roster.entries[exact[0]]) }
        if person.rosterKey == Roster.declined { return .missing }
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
