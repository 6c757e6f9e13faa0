import Classroom
import Grading
import Storage

extension ClassStore {
    /// Whether a learner who is on a class's roster would have another entry's name. That person may not have joined.
    func isOtherRosterName(_ name: String, for person: Person) throws -> Bool {
        try memberships(of: person).contains { membership in
            let classID: ClassID = membership.labClass.id
            guard membership.role == .learner, let file = try roster(of: classID), let roster = try? Roster(file)
            else { return false }
            let key: String? = try member(person.id, of: classID)?.rosterKey
            let people: [RosterMatching.Person] = [.init(name: person.name, rosterKey: key), .init(name: name)]
            let matches: [RosterMatch] = RosterMatching(roster, people: people).matches
            guard let own = matches[0].entry else { return false }
            if case .ambiguous(let entries) = matches[1] { return !entries.contains(own) }
            return matches[1].entry ?? own != own
        }
    }
}
