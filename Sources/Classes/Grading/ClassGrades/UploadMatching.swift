import Classroom
import LabEngine
import Storage

/// Matches each upload to a learner, in constant time per file.
struct UploadMatching: Sendable {
    private let labClass: LabClass
    private let members: RosterMatcher
    /// Nil if the class has no roster, or it cannot be read.
    private let roster: RosterMatcher?
    /// Learners by the name in their journals.
    private let recorded: [String: PersonID]
    /// Learners by their former names, and by the names in their earlier uploads.
    private let aliases: [String: Set<PersonID>]
    /// The keys of the names that learners have with a number added, as in "Wei Wang 2".
    private let numberedNames: Set<String>
    /// Learners by the key of their roster entry.
    private let enrolled: [String: Set<PersonID>]
    /// See `Uploader.namesakes`.
    private let namesakes: Set<String>

    init(of labClass: LabClass, in classes: ClassStore) throws {
        let learners = try classes.members(of: labClass.id).filter { $0.role == .learner }
        let roster = try classes.roster(of: labClass.id).flatMap { try? Roster($0) }
        self.labClass = labClass
        self.roster = roster.map(RosterMatcher.init)
        members = RosterMatcher(Roster(members: learners))
        recorded = Dictionary(uniqueKeysWithValues: learners.map { ($0.person.learner, $0.person.id) })
        let numbered = #/(.+) \(?[0-9]+\)?/#
        let stems: [Substring] = learners.compactMap { $0.person.name.wholeMatch(of: numbered)?.1 }
        numberedNames = Set(stems.map { LearnerName.key(String($0)) })

        var names = try classes.progress.formerNames(inClass: labClass.id)
        let uploads = try classes.uploads(in: labClass.id)
        namesakes = Uploader.namesakes(among: uploads.map { (Uploader(path: $0.fileName), String($0.uploaded)) })
        for upload in uploads {
            if let person = upload.person, let name = upload.result?.learner { names[person, default: []].append(name) }
        }
        var (aliases, enrolled) = ([String: Set<PersonID>](), [String: Set<PersonID>]())
        for person in learners.map(\.person.id) {
            for name in Set(names[person] ?? []) { aliases[LearnerName.key(name), default: []].insert(person) }
        }
        for (member, match) in zip(learners, roster.map { RosterMatching($0, members: learners).matches } ?? []) {
            if let entry = match.entry { enrolled[entry.key, default: []].insert(member.person.id) }
        }
        (self.aliases, self.enrolled) = (aliases, enrolled)
    }

    /// Nil unless exactly one learner matches. The uploader is used if the name in the file matches their roster entry;
    /// otherwise that name is used.
    func person(of work: Verification, fileName: String) -> PersonID? {
        if work.wasStarted(in: labClass), let person = recorded[work.recordedLearner] { return person }
        let name = work.learner.flatMap { LearnerName.isReserved($0) ? nil : LearnerName.normalized($0) } ?? ""
        let unique = { (people: Set<PersonID>?) -> PersonID? in people?.count == 1 ? people?.first : nil }
        let uploader = Uploader(path: fileName)
        if uploader?.isAmong(namesakes) == true { return nil }
        if let entry = uploader.flatMap({ roster?.entry(of: $0, named: name) }) { return unique(enrolled[entry.key]) }
        let submitter = RosterMatching.Person(name: name, uploader: uploader)
        let onRoster: RosterMatch? = roster?.match(submitter)
        if case .ambiguous = onRoster { return nil }
        if numberedNames.contains(LearnerName.key(name)) {
            // The name is ambiguous, so only the uploader can identify the learner.
            guard case .uploader(let entry) = onRoster else { return nil }
            return unique(enrolled[entry.key])
        }
        let member = members.match(submitter)
        if case .exact(let entry) = member { return PersonID(entry.key) }
        if let person = unique(aliases[LearnerName.key(name)]) { return person }
        // The roster may have somebody with this name who has not joined.
        if let entry = onRoster?.entry { return unique(enrolled[entry.key]) }
        return member.entry.flatMap { PersonID($0.key) }
    }
}
