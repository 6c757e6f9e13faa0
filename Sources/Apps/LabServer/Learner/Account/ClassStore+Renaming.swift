import Classroom
import Grading
import Storage

extension ClassStore {
    /// Renames a person at their own request. A learner keeps their roster entries, and cannot take the name of another
    /// entry, even if that person has not joined. A learner without an entry can correct their name to match one.
    func changeOwnName(of person: Person, to name: String) throws {
        var matchedByName: [ClassID: Roster.Entry] = [:]
        for classID in try memberships(of: person).filter({ $0.role == .learner }).map(\.labClass.id) {
            guard let index = try IndexedRoster.of(classID, in: self) else { continue }
            let stored = try member(person.id, of: classID)
            let key = stored?.rosterKey
            let own: RosterMatch = index.matcher.match(
                .init(name: person.name, rosterKey: key, identifier: stored?.identifier))
            let new: RosterMatch = index.nameMatcher.match(.init(name: LearnerName.normalized(name) ?? ""))
            let named: [Roster.Entry] = if case .ambiguous(let all) = new { all } else { new.entry.map { [$0] } ?? [] }
            if !named.isEmpty, own.entry.map({ !named.contains($0) }) ?? (own == .excluded) {
                throw StoreError.rejected("The roster has somebody else with this name.")
            }
            if own.entry?.key != key { matchedByName[classID] = own.entry }
        }
        for (classID, entry) in matchedByName { try setRosterKey(entry.key, of: person.id, in: classID) }
        try progress.rename(person: person.id, to: name)
    }
}
