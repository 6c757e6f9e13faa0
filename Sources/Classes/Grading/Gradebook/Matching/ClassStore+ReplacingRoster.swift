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

extension Gradebook {
    /// With the keys that its rows would have if `new` replaced the stored roster.
    func replacingRoster(_ stored: RosterFile?, with new: Roster?) -> Gradebook {
        guard let new, let old = stored.flatMap({ try? Roster($0) }) else { return self }
        let keys = new.keys(replacing: old)
        var result = self
        for (index, match) in RosterMatching(old, people: rows.map(\.person)).matches.enumerated() {
            if case .chosen(let entry) = match { result.rows[index].rosterKey = keys[entry] }
        }
        return result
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
