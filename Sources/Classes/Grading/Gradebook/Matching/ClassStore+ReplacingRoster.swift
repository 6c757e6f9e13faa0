package import Classroom
package import Storage

extension ClassStore {
    /// Stores a roster. Learners whose match is settled follow their entry, or stay unmatched if it is gone.
    package func replaceRoster(with file: RosterFile, of classID: ClassID) throws {
        let new = try Roster(file)
        guard let old = try roster(of: classID).flatMap({ try? Roster($0) }) else {
            return try setRoster(file, of: classID)
        }
        try progress.transaction {
            let learners = try members(of: classID).filter { $0.role == .learner }
            let exported = try exportedPeople(in: classID)
            let keys = new.settledKeys(of: learners.map(RosterMatching.Person.init), replacing: old) {
                exported.contains(learners[$0].person.id)
            }
            for case (let learner, let key?) in zip(learners, keys) where key != learner.rosterKey {
                try setRosterKey(key, of: learner.person.id, in: classID)
            }
            try setRoster(file, of: classID)
        }
    }

    /// Saves the staff's choice of a member's entry, which another account then loses.
    package func chooseRosterKey(_ key: String?, for person: PersonID, in classID: ClassID) throws {
        try progress.transaction {
            if let key, ![Roster.nobody, Roster.declined].contains(key) {
                for holder in try members(of: classID) where holder.rosterKey == key {
                    try setRosterKey(nil, of: holder.person.id, in: classID)
                }
            }
            try setRosterKey(key, of: person, in: classID)
        }
    }

    func exportedPeople(in classID: ClassID) throws(StoreError) -> Set<PersonID> {
        Set(try exportedGrades(in: classID).map(\.person))
    }
}

extension Gradebook {
    /// With the keys that its rows would have if `new` replaced the stored roster.
    func replacingRoster(_ stored: RosterFile?, with new: Roster?, exported: Set<PersonID>) -> Gradebook {
        guard let new, let old = stored.flatMap({ try? Roster($0) }) else { return self }
        var result = self
        let keys = new.settledKeys(of: rows.map(\.person), replacing: old) {
            PersonID(rows[$0].id).map(exported.contains) ?? false
        }
        for case (let index, let key?) in keys.enumerated() { result.rows[index].rosterKey = key }
        return result
    }
}

extension Roster {
    /// Each person's key in this roster, if their entry was matched by key or by ID, or a grade has been exported to it.
    fileprivate func settledKeys(of people: [RosterMatching.Person], replacing old: Roster, wasExported: (Int) -> Bool)
        -> [String?]
    {
        let keys = keys(replacing: old)
        let matches = RosterMatching(old, people: people).matches
        let graded = Set(matches.indices.filter(wasExported).compactMap { matches[$0].entry })
        return zip(people, matches).map { person, match in
            guard case .taken(let taken) = match else {
                return match.entry.flatMap { match == .chosen($0) || graded.contains($0) ? keys[$0] : nil }
            }
            if person.rosterKey == taken.key { return keys[taken] }
            // With a key, a second account would contest the entry. It must not pass to a namesake either.
            return keys[taken].flatMap(entry(key:)) == nil ? Roster.dropped : nil
        }
    }

    /// The key in this roster for each entry of an earlier one. Keys change with the exported columns, and with the
    /// order of people who share an e-mail address.
    private func keys(replacing old: Roster) -> [Entry: String] {
        let before = NameIndex(old.entries)
        let after = NameIndex(entries)
        let rows = Dictionary(grouping: entries) { [$0.name] + $0.identifiers }
        var keys: [Entry: String] = [:]
        for entry in old.entries {
            let own = entry.identifiers.filter { before.identified(by: $0).count == 1 }
            let similar = Set(own.flatMap(after.identified)).map { entries[$0] }.filter { other in
                guard platform == old.platform else { return other.hasName(entry.name) }
                let isContradicted =
                    !entry.ids.isEmpty && !other.ids.isEmpty && !entry.ids.contains(where: other.hasIdentifier)
                return !isContradicted && (other.key == entry.key || other.hasName(entry.name))
            }
            let isDistinct = !entry.identifiers.isEmpty || before.exact(entry.name).count == 1
            let same = rows[[entry.name] + entry.identifiers] ?? similar
            if isDistinct, same.count == 1 {
                keys[entry] = same[0].key
            } else if let id = entry.ids.first ?? own.first, own.contains(id), after.identified(by: id).isEmpty {
                // This matches them again if they return.
                keys[entry] = NameWords.identifier(id)
            } else {
                keys[entry] = Roster.dropped
            }
        }
        return keys
    }
}

extension Roster.Entry {
    /// The identifiers other than e-mail addresses, which can pass to somebody else.
    fileprivate var ids: [String] { identifiers.filter { !$0.utf8.contains(UInt8(ascii: "@")) } }
}
