package import Classroom
package import Storage

extension ClassStore {
    /// Stores a roster. Learners who were matched by key or by ID follow their entry, or stay unmatched if it is gone.
    package func replaceRoster(with file: RosterFile, of classID: ClassID) throws {
        let new = try Roster(file)
        guard let old = try roster(of: classID).flatMap({ try? Roster($0) }) else {
            return try setRoster(file, of: classID)
        }
        let keys = new.keys(replacing: old)
        try progress.transaction {
            let learners = try members(of: classID).filter { $0.role == .learner }
            for case (let learner, .chosen(let entry)) in zip(learners, RosterMatching(old, members: learners).matches)
            where keys[entry] != learner.rosterKey {
                try setRosterKey(keys[entry], of: learner.person.id, in: classID)
            }
            try setRoster(file, of: classID)
        }
    }
}

extension Roster {
    /// The key in this roster for each entry of an earlier one. Keys change with the exported columns, and with the
    /// order of people who share an e-mail address.
    fileprivate func keys(replacing old: Roster) -> [Entry: String] {
        let before = NameIndex(old.entries)
        let after = NameIndex(entries)
        let rows = Dictionary(grouping: entries) { [$0.name] + $0.identifiers }
        var keys: [Entry: String] = [:]
        for entry in old.entries {
            let own = entry.identifiers.filter { before.identified(by: $0).count == 1 }
            let same =
                rows[[entry.name] + entry.identifiers]
                ?? Set(own.flatMap(after.identified)).map { entries[$0] }.filter {
                    $0.hasName(entry.name) || $0.key == entry.key && platform == old.platform
                }
            // A key that only ever meant this person is kept, so that they are matched again if they return.
            let canReturn = own.first == entry.identifiers.first && position(ofKey: entry.key) == nil
            keys[entry] = same.count == 1 ? same[0].key : canReturn ? entry.key : "dropped:\(entry.key)"
        }
        return keys
    }
}
