import Classroom
import Grading
import LabServer
import Storage

/// A class's roster, matched with its learners.
struct ClassRoster {
    let file: RosterFile
    /// Nil if this version cannot read the stored file.
    let roster: Roster?
    /// The entries that no learner is matched to.
    let absent: [Roster.Entry]
    private let matches: [PersonID: RosterMatch]
    private var people: [Roster.Entry: Person] = [:]

    /// Nil if the class has no roster.
    init?(of request: ClassRequest, members: [Member]) throws {
        guard let file = try request.classes.roster(of: request.labClass.id) else { return nil }
        let learners = members.filter { $0.role == .learner }
        self.file = file
        let indexed: IndexedRoster? = IndexedRoster.of(file)
        roster = indexed?.roster
        let matching: RosterMatching? = indexed.map {
            RosterMatching($0.roster, members: learners, matcher: $0.matcher)
        }
        absent = matching?.absent ?? []
        matches = Dictionary(uniqueKeysWithValues: zip(learners.map(\.person.id), matching?.matches ?? []))
        for learner in learners {
            if let entry = matches[learner.person.id]?.entry { people[entry] = learner.person }
        }
    }

    func member(for entry: Roster.Entry) -> Person? { people[entry] }

    /// Nil for staff.
    func match(of member: Member) -> RosterMatch? { matches[member.person.id] }

    /// Whether the instructor still has to say who this learner is.
    func isUnmatched(_ member: Member) -> Bool {
        guard let match = match(of: member) else { return false }
        if case .excluded = match { return false }
        return match.entry == nil
    }
}
