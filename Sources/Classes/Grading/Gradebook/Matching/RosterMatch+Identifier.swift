import Classroom

extension RosterMatch {
    /// Matches by the identifier that a platform has sent; nil if no entry has it.
    ///
    /// An export has several kinds of IDs, so one person's student number can be another's Canvas ID. If the name
    /// belongs to other entries only, somebody has to choose.
    init?(byIdentifierOf person: RosterMatching.Person, in roster: Roster, _ index: NameIndex) {
        guard let identified = person.identifier.map(index.identified), !identified.isEmpty else { return nil }
        let named = index.folded(Namesakes.withoutNumber(person.name) ?? person.name)
        let both = identified.filter(Set(named).contains)
        let entries = (both.isEmpty ? identified + named : both).map { roster.entries[$0] }
        self = entries.count == 1 ? .chosen(entries[0]) : .ambiguous(entries)
    }
}
